# In ~/.zshrc, after compinit: eval "$(spof completions zsh)"
_spof() {
  local line="${words[1,CURRENT]}"
  compadd -- ${${(f)"$(spof "[suggest:${#line}]" "$line" 2>/dev/null)"}:#/*} || _files
}
compdef _spof spof
