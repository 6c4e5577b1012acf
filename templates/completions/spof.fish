# In config.fish: spof completions fish | source
complete --command spof --arguments '(spof "[suggest:"(string length -- (commandline -cp))"]" (commandline -cp) 2>/dev/null | string match --invert "/*")'
