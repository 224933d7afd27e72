# shellcheck shell=bash
# Writes the files by which bash, zsh and fish complete the commands and options of a release.

completed_commands='up env log get diff undo top console store snapshot import gateway bench version help'

# write_completion RELEASE: the options are those that each command's help lists. The source tree is
# asked, because the release may be for another platform.
write_completion() {
  local folder=$1/share/completion command options option
  mkdir -p "$folder"
  start_bash_completion >"$folder/leme.bash"
  start_fish_completion >"$folder/leme.fish"
  for command in up env log get diff undo top console store snapshot import gateway bench; do
    options=$(options_of "$command")
    printf '    %s) options="%s" ;;\n' "$command" "$options" >>"$folder/leme.bash"
    for option in $options; do
      printf 'complete -c leme -n "__fish_seen_subcommand_from %s" -l %s\n' "$command" "${option#--}"
    done >>"$folder/leme.fish"
  done
  end_bash_completion >>"$folder/leme.bash"
  cat >"$folder/_leme" <<'TEXT'
#compdef leme
autoload -U +X bashcompinit && bashcompinit
source "${0:A:h}/leme.bash"
TEXT
}

options_of() {
  LEME_AOT=off "$home/leme" "$1" --help 2>/dev/null | grep -oE -- '(^|[ ,])--[a-z][a-z0-9-]+' | tr -d ' ,' | sort -u | tr '\n' ' '
}

start_bash_completion() {
  cat <<TEXT
# Completion of leme for bash: source this file.
_leme() {
  local word=\${COMP_WORDS[COMP_CWORD]} options=
  if ((COMP_CWORD == 1)); then
    COMPREPLY=(\$(compgen -W "$completed_commands" -- "\$word"))
    return
  fi
  case \${COMP_WORDS[1]} in
TEXT
}

end_bash_completion() {
  cat <<'TEXT'
  esac
  if [[ $word == -* ]]; then
    COMPREPLY=($(compgen -W "$options" -- "$word"))
  else
    COMPREPLY=($(compgen -f -- "$word"))
  fi
}
complete -o filenames -F _leme leme
TEXT
}

start_fish_completion() {
  printf '# Completion of leme for fish: copy this file to ~/.config/fish/completions.\n'
  printf 'complete -c leme -n __fish_use_subcommand -x -a "%s"\n' "$completed_commands"
}
