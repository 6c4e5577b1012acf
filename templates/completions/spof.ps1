# In $PROFILE: spof completions pwsh | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName spof -ScriptBlock {
    param($word, $command, $cursor)
    $position = $cursor - $command.Extent.StartOffset
    spof "[suggest:$position]" $command.ToString().PadRight($position) | Where-Object { $_ -and $_.StartsWith($word) -and -not $_.StartsWith('/') }
}
