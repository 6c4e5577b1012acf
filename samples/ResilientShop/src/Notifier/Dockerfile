FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /shop
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Notifier/Notifier.csproj src/Notifier/
RUN dotnet restore src/Notifier/Notifier.csproj
COPY src/Notifier/ src/Notifier/
RUN dotnet publish src/Notifier/Notifier.csproj --no-restore -c Release -o /app

FROM mcr.microsoft.com/dotnet/runtime:11.0
WORKDIR /app
COPY --from=build /app .
USER $APP_UID
ENTRYPOINT ["dotnet", "Notifier.dll"]
