#!/usr/bin/env bash
# The same calls give the same results on Linux and in the model: see scenes.h.
# No scene has a signal or EMFILE, so there the model is not compared.
set -euo pipefail

on_linux=$(tests/kernel/scenes_on_linux)
on_model=$(tests/kernel/scenes_on_model)
[[ $on_linux == *"the end" ]]
diff <(echo "$on_linux") <(echo "$on_model")
echo "$(grep -c = <<<"$on_linux") results are the same"
