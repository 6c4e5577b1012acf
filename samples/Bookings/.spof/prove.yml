# The server is the one that samples/prove starts.
settings:
  ConnectionStrings:Hotel: Host=127.0.0.1;Port=15432;Database=hotel;Username=postgres
