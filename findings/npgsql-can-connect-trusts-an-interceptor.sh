#!/usr/bin/env bash
# Npgsql.EntityFrameworkCore.PostgreSQL 9.0.4: CanConnect calls ConnectionOpening of each interceptor, and returns true if one
# suppresses the opening. It raises no event for an opened or closed connection, so an interceptor that opens connections itself,
# for example to retry, is not paired with a close. No server runs here. Version 10.0.3 returns false.
#
# Output seen:
#   can connect: True; events: opening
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
  <ItemGroup>
    <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="[9.0.4]" />
  </ItemGroup>
</Project>
XML
cat > Program.cs <<'CS'
using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

var events = new List<string>();
using var db = new DbContext(new DbContextOptionsBuilder().UseNpgsql("Host=127.0.0.1;Port=1").AddInterceptors(new Recorder(events)).Options);
Console.WriteLine($"can connect: {db.Database.CanConnect()}; events: {string.Join(", ", events)}");

class Recorder(List<string> events) : DbConnectionInterceptor
{
    public override InterceptionResult ConnectionOpening(DbConnection connection, ConnectionEventData data, InterceptionResult result)
    {
        events.Add("opening");
        return InterceptionResult.Suppress();
    }

    public override void ConnectionOpened(DbConnection connection, ConnectionEndEventData data) => events.Add("opened");

    public override void ConnectionClosed(DbConnection connection, ConnectionEndEventData data) => events.Add("closed");
}
CS

dotnet build --output out --verbosity quiet >&2
seen=$(dotnet out/Check.dll)
echo "$seen"
[ "$seen" = 'can connect: True; events: opening' ]
