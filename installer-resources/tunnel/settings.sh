{{! shellcheck disable=SC2034 # The program reads these. }}
# shellcheck shell=bash
# Written by Futago for this node. To undo: futago remove.
# The addresses inside the tunnel, and where the peer's end is.
readonly OWN={{own}} PEER={{peer}} ENDPOINT={{endpoint}} PORT={{port}}
# The key file is the same on both nodes, and has one line for each.
readonly KEYS={{keys}} OWN_KEY={{ownKey}} PEER_KEY={{peerKey}}
readonly INTERFACE={{interface}} CONFIGURATION={{configuration}}
