# In ~/.bashrc: eval "$(spof completions bash)"
_spof() {
  local word=${COMP_WORDS[COMP_CWORD]} suggestion
  COMPREPLY=()
  while IFS= read -r suggestion; do
    if [[ $suggestion == "$word"* && $suggestion != /* ]]; then COMPREPLY+=("$suggestion"); fi
  done < <(spof "[suggest:$COMP_POINT]" "$COMP_LINE" 2>/dev/null)
}
complete -o default -F _spof spof
