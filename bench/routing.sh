#!/usr/bin/env bash
# What the router saves and loses on recorded answers of several models: MODELS="NAME=PRICE …" bench/routing.sh FILE… or FOLDER…
# MODELS begins with the cheapest (default: small=0.25 large=25). SEED draws the half that is learned from, LESSONS limits it, and TAUGHT=true measures only teams after a teaching.
# AIM=true takes the fleet that reaches the aim of docs/performance.md, "Routing", unless MODELS names another, and ends with 1 where ten halvings miss it, or the millisecond, in the mean.
# A price also stands for the billions of parameters of its model, and so for its grade.
# A FILE is a table with a heading line, the question in its first column, and in one more for each model whether that was right (True or False), such as
# routellm/evals/gsm8k/gsm8k_responses.csv and routellm/evals/mmlu/responses/*.csv of lm-sys/RouteLLM.
# A FOLDER has NAME.json for each model, as result_dirs/gsm, crux and math-l5 of WildEval/ZeroEval do; an answer is right when it is the known one but for spaces, quotes and case.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo 'usage: MODELS="NAME=PRICE …" bench/routing.sh FILE… or FOLDER…   (the head of this script says what they hold)' >&2; exit 64; }
given "$@"
prepare
conditions
[ "${AIM:-}" != true ] || : "${MODELS:=deepseek-v2.5-0908=0.28 gemini-1.5-flash-exp-0827=0.3 claude-3-5-sonnet-20241022=15}"
read -ra models <<<"${MODELS:-small=0.25 large=25}"
outcomes=$(mktemp)
trap 'rm -f "$outcomes"' EXIT
python3 - "${models[*]%=*}" "${arguments[@]}" >"$outcomes" <<'PYTHON'
import csv, json, os, re, sys

def bare(answer):
    answer = re.sub(r"""[\s"'$\\]""", "", str(answer)).lower()
    try:
        return float(answer.replace(",", ""))
    except ValueError:
        return answer

def given(reply):
    found = re.findall(r'"answer"\s*:\s*(.*)', reply)
    text = found[-1].strip().rstrip("}").strip().rstrip(",") if found else ""
    try:
        return json.loads(text)
    except ValueError:
        return text

def recorded(path):
    for one in json.load(open(path, encoding="utf-8")):
        question, reply = one.get("question") or one["problem"], one["output"][0]
        answer = bare(given(reply))
        yield question, (answer != "" and answer == bare(str(one["answer"]).lstrip("# ")), len(question) + len(reply), str(answer))

models = sys.argv[1].split()
for name in sys.argv[2:]:
    if os.path.isdir(name):
        each = [dict(recorded(os.path.join(name, model + ".json"))) for model in models]
        rows = [(question, [one[question] for one in each]) for question in each[0] if all(question in one for one in each)]
    else:
        table = list(csv.reader(open(name, newline="", encoding="utf-8")))[1:]
        rows = [(row[0], [(cell == "True", len(row[0]), "") for cell in row[1:1 + len(models)]]) for row in table]
    for question, outcomes in rows:
        print(json.dumps({"question": question, "right": [one[0] for one in outcomes], "length": [one[1] for one in outcomes], "answer": [one[2] for one in outcomes]}))
PYTHON
# the one compiler of a node
"$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dseed="${SEED:-1}" -Dlessons="${LESSONS:-}" -Dtaught="${TAUGHT:-}" -Daim="${AIM:-}" -cp target/test-classes:target/darm.jar dev.darm.model.RoutingBench "$outcomes" "${models[@]##*=}"
