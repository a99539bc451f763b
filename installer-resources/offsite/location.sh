# shellcheck shell=bash disable=SC2034,SC1083
# Written by Futago, from cluster.json. To undo: futago remove.
readonly KIND={{kind}} HOST={{host}} PORT={{port}} LOGIN={{login}} DIRECTORY={{directory}} REGION={{region}} LABEL={{label}}
