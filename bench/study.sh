#!/usr/bin/env bash
# Whether the training of a team settles, at 100, 500 and 1,000 hours, before modelled servers; no node is started. SEED draws what the critic says.
. "$(dirname "$0")/lib.sh"
prepare
conditions
acting -Dseed="$seed" dev.darm.agent.team.StudyBench
