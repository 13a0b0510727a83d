#!/usr/bin/env bash
# What a start, a question, a look at the status, the page for Prometheus and one more claim take on a node that knows some 1,000, 10,000 and 70,000 claims.
# DOCUMENTS sets other sizes, about ten claims a document. With --sentences the node asks the sentence encoder, which must run (./darm encoder).
# BESIDE names another checkout that is built: a node of that, with 7,000 claims, is then asked in turns with each of these that has questions left.
. "$(dirname "$0")/lib.sh"
# on two processors the second compiler of this client delays one question in a hundred or two, whichever node is asked
more=-XX:TieredStopAtLevel=1
# shellcheck disable=SC2086 # several numbers
bench KnownBench "$@" ${DOCUMENTS:-110 1100 7300}
