# shellcheck shell=bash disable=SC2034,SC2190
# Written by Futago, the same on both nodes. To undo: futago remove.
# The tables that "futago status" uses too.

# For each of futago-health's warnings, the problem and its text. A problem that ends in "-" exists once per node.
declare -grA WARNINGS=({{#warnings}}
  {{.}}{{/warnings}}
)
# Each entry is a problem, and a pattern for those that it explains.
readonly CONSEQUENCES=({{#consequences}}
  {{.}}{{/consequences}}
)
# Each entry is a cause in futago-health's history, and its text. The first that applies is the best explanation.
readonly OUTAGE_CAUSES=({{#outageCauses}}
  {{.}}{{/outageCauses}}
)
