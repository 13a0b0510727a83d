# Sourced by the launcher: shows how far a build is, from its output.

# How many plugins `mvn package` runs. Only the bar needs it.
progress_steps=18

# Copies what it reads to file $1 and shows what happens, named $2: on a terminal in one line, elsewhere in a line now and then.
# $3 is what happens when it is no build, which then has no bar.
progress() {
  local log=$1 title=$2 line now=${3:-starting} phase=${3:-starting} name state fetched=0 step=0 told=0 quiet=0 tick=()
  # a silent minute is shown too where bash can wait with a limit (not the 3.2 of macOS)
  [ "${BASH_VERSINFO[0]}" -lt 4 ] || tick=(-t 1)
  local begun=$SECONDS width
  width=$(stty size <&2 2>/dev/null | cut -d ' ' -f 2) || width=
  : >"$log"
  while true; do
    if IFS= read -r ${tick[@]+"${tick[@]}"} line; then state=0; else state=$?; fi
    if [ "$state" -eq 0 ]; then
      printf '%s\n' "$line" >>"$log"
    else
      # what came of an unfinished line, after a second or at the end
      printf '%s' "$line" >>"$log"
      [ "$state" -gt 128 ] || break
      line=
      # nothing came for a while, so nothing is being fetched
      quiet=$((quiet + 1))
      [ "$quiet" -lt 4 ] || now=$phase
    fi
    [ -z "$line" ] || quiet=0
    case $line in
      *"Downloading from "*)
        name=${line##*/}
        fetched=$((fetched + 1))
        now="fetching $name, file $fetched"
        ;;
      "[INFO] --- "*)
        step=$((step + 1))
        case $line in
          *:compile* | *:testCompile*) phase=compiling ;;
          *:shade*) phase="packing it with its libraries" ;;
          *:test*) ;;
          *) phase=preparing ;;
        esac
        now=$phase
        ;;
    esac
    if [ -t 2 ]; then
      progress_row "$title" "${3:+none}" "$step" $((SECONDS - begun)) "$now" "${width:-80}"
    elif [ $((SECONDS - begun - told)) -ge 7 ]; then
      told=$((SECONDS - begun))
      printf '%s: %s, %s s\n' "$title" "$now" "$told" >&2
    fi
  done
  if [ -t 2 ]; then printf '\r\033[K' >&2; fi
}

progress_row() {
  local done=$(($3 * 20 / progress_steps)) bar='####################....................'
  [ "$done" -le 20 ] || done=20
  bar=" [${bar:20-done:20}]"
  [ "$2" != none ] || bar=
  local row="$1$bar $4 s, $5"
  # a longer row could not be written over
  printf '\r\033[K%s' "${row:0:$(($6 - 1))}" >&2
}
