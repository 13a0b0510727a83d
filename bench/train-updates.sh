#!/usr/bin/env bash
# Makes the weights by which nodes tell that a later word of an agent takes the place of an earlier one, from the stories bench/questions/told/dev*.txt.
. "$(dirname "$0")/lib.sh"
prepare
answering 512m UpdateTraining src/main/resources/dev/darm/memory/encoding/updates.json bench/questions/told/dev*.txt
