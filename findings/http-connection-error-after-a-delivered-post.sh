#!/usr/bin/env bash
# .NET 10.0: a server receives a POST and stops without a response. If the POST has no content, HttpClient tries to send it again,
# and reports the refused second connection. HttpRequestError.ConnectionError therefore does not show that a request was not sent.
#
# Output seen:
#   with content: ResponseEnded; without: ConnectionError
#
# It needs the .NET 10 SDK.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
mkdir "$folder/check"
cd "$folder/check"
export NUGET_PACKAGES=$folder/packages

cat > Check.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
</Project>
XML
cat > Program.cs <<'CS'
using System.Net;
using System.Net.Sockets;

Console.WriteLine($"with content: {await PostAsync(new StringContent(""))}; without: {await PostAsync(null)}");

static async Task<HttpRequestError?> PostAsync(HttpContent content)
{
    using var server = new TcpListener(IPAddress.Loopback, 0);
    server.Start();
    using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
    var response = http.PostAsync($"http://{server.LocalEndpoint}/", content);
    using (var connection = await server.AcceptTcpClientAsync())
    {
        var reader = new StreamReader(connection.GetStream());
        while (await reader.ReadLineAsync() is { Length: > 0 }) { }
        server.Stop();
    }

    await Task.WhenAny(response);
    return (response.Exception?.InnerException as HttpRequestException)?.HttpRequestError;
}
CS

dotnet build --output out --verbosity quiet >&2
seen=$(dotnet out/Check.dll)
echo "$seen"
[ "$seen" = 'with content: ResponseEnded; without: ConnectionError' ]
