# Both fail only on what the commit makes worse. The first takes the tool from the manifest that 'spof init' writes, the second from the PATH.
- id: spof
  name: single points of failure
  entry: dotnet spof scan --since HEAD --quiet
  language: system
  pass_filenames: false
  require_serial: true
- id: spof-system
  name: single points of failure
  entry: spof scan --since HEAD --quiet
  language: system
  pass_filenames: false
  require_serial: true
