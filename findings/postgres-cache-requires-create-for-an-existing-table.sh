#!/usr/bin/env bash
# Microsoft.Extensions.Caching.Postgres 1.2.2: with CreateIfNotExists, every call fails for a role that may not create schemas,
# although the schema and the table exist and the role may use them. Without that option, the same role works.
#
# Output seen, with PostgreSQL 18.6:
#   CreateIfNotExists True: 42501
#   CreateIfNotExists False: stored
#
# It needs the .NET 10 SDK and micromamba.
set -euo pipefail
folder=$(mktemp -d)
chmod 777 "$folder"
cd "$folder"
export NUGET_PACKAGES=$folder/packages

# PostgreSQL refuses to run as root.
run_server() { if [ "$(id -u)" = 0 ]; then setpriv --reuid nobody --regid nogroup --clear-groups "$@"; else "$@"; fi; }
trap 'run_server server/bin/pg_ctl --pgdata data --mode immediate stop >&2 || true; rm -rf "$folder"' EXIT
micromamba create --yes --quiet --prefix "$folder/server" --channel conda-forge postgresql=18.6 >&2
run_server server/bin/initdb --pgdata data --username postgres --auth trust --no-locale >&2
run_server server/bin/pg_ctl --pgdata data --options "-h '' -k $folder" --log server.log --wait start >&2
server/bin/psql --host "$folder" --username postgres --quiet >&2 <<'SQL'
CREATE TABLE distributed_cache (id varchar(449) PRIMARY KEY, value bytea NOT NULL, expiresattime timestamptz NOT NULL,
  slidingexpirationinseconds bigint, absoluteexpiration timestamptz);
CREATE ROLE shop LOGIN;
GRANT ALL ON distributed_cache TO shop;
SQL

mkdir check
cat > check/Check.csproj <<'XML'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="Microsoft.Extensions.Caching.Postgres" Version="[1.2.2]" />
  </ItemGroup>
</Project>
XML
cat > check/Program.cs <<'CS'
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Postgres;

foreach (var creates in new[] { true, false })
{
    var cache = new PostgresCache(new PostgresCacheOptions
    {
        ConnectionString = $"Host={args[0]};Username=shop;Database=postgres",
        SchemaName = "public",
        TableName = "distributed_cache",
        CreateIfNotExists = creates,
    });
    try
    {
        cache.SetString("cart", "stored");
        Console.WriteLine($"CreateIfNotExists {creates}: {cache.GetString("cart")}");
    }
    catch (Npgsql.PostgresException error)
    {
        Console.WriteLine($"CreateIfNotExists {creates}: {error.SqlState}");
    }
}
CS

dotnet build check --output out --verbosity quiet >&2
seen=$(dotnet out/Check.dll "$folder")
echo "$seen"
[ "$seen" = $'CreateIfNotExists True: 42501\nCreateIfNotExists False: stored' ]
