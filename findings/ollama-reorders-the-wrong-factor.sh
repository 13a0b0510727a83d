#!/usr/bin/env bash
# Ollama: a LoRA adapter in peft's layout, for the queries of a Llama, is another adapter after `ollama create`.
#
# Seen with Ollama 0.24.0. GGUF has the output rows of queries and keys in another order than transformers has them, so the rows of an adapter's B must be
# reordered, and A must stay. Ollama leaves B as it is and reorders the rows of A, so that each column of B meets another row of A: the product has other
# numbers, and not only another order. No error tells of it. Adapters of the other projections, and those that come as GGUF, are left as they are.
# Before that, the folder is refused while its file has the name that peft gives it, adapter_model.safetensors; as model.safetensors it is taken.
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba" >&2; exit 69; }
work=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server"; rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q -p "$work/env" -c conda-forge 'ollama=0.24.0=cpu*' gguf=0.17.1 safetensors=0.8.0 >/dev/null
export PATH=$work/env/bin:$PATH HOME=$work OLLAMA_HOST=127.0.0.1:${PORT:-18778} OLLAMA_NO_CLOUD=1

cat >adapter.py <<'PYTHON'
import json, os, sys
import gguf, numpy
from safetensors.numpy import save_file

# two heads of four rows, and rank 8: row i of A is all i, and B is diagonal
a = numpy.repeat(numpy.arange(8, dtype="f4"), 8).reshape(8, 8)
b = numpy.eye(8, dtype="f4")
if sys.argv[1] == "write":
    base = gguf.GGUFWriter("base.gguf", "llama")
    base.add_block_count(1)
    base.add_head_count(2)
    base.add_head_count_kv(2)
    base.add_tensor("blk.0.attn_q.weight", numpy.zeros((8, 8), "f4"))
    base.write_header_to_file(), base.write_kv_data_to_file(), base.write_tensors_to_file(), base.close()
    os.mkdir("peft")
    json.dump({"peft_type": "LORA", "r": 8, "lora_alpha": 8, "target_modules": ["q_proj"]}, open("peft/adapter_config.json", "w"))
    name = "base_model.model.model.layers.0.self_attn.q_proj.lora_%s.weight"
    save_file({name % "A": a, name % "B": b * numpy.arange(1, 9, dtype="f4")}, "peft/adapter_model.safetensors")
else:
    made = {one.name[-1]: one.data.astype("f4") for one in gguf.GGUFReader(sys.argv[2]).tensors}
    given = (b * numpy.arange(1, 9)) @ a
    print("rows of A:", made["a"][:, 0].astype(int).tolist())
    print("B is unchanged:", bool((made["b"] == b * numpy.arange(1, 9)).all()))
    print("first column of B·A, sorted: given", sorted(given[:, 0].astype(int).tolist()), "made", sorted((made["b"] @ made["a"])[:, 0].astype(int).tolist()))
PYTHON
python adapter.py write
printf 'FROM ./base.gguf\nADAPTER ./peft\n' >Modelfile
ollama serve >serve.log 2>&1 &
server=$!
curl -sf --retry 30 --retry-connrefused --retry-delay 1 "$OLLAMA_HOST" >/dev/null

{
  ollama create first 2>&1 | grep -o 'no Modelfile or safetensors files found' || true
  mv peft/adapter_model.safetensors peft/model.safetensors
  ollama create second >create.log 2>&1
  python adapter.py read "$(ollama show second --modelfile | sed -n 's/^ADAPTER //p')"
} | tee seen
diff - seen <<'SEEN'
no Modelfile or safetensors files found
rows of A: [0, 2, 1, 3, 4, 6, 5, 7]
B is unchanged: True
first column of B·A, sorted: given [0, 2, 6, 12, 20, 30, 42, 56] made [0, 3, 4, 12, 20, 35, 36, 56]
SEEN
