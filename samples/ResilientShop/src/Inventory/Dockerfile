FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /shop
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Inventory/Inventory.csproj src/Inventory/
COPY src/Inventory.Infrastructure/Inventory.Infrastructure.csproj src/Inventory.Infrastructure/
RUN dotnet restore src/Inventory/Inventory.csproj
COPY src/Inventory/ src/Inventory/
COPY src/Inventory.Infrastructure/ src/Inventory.Infrastructure/
RUN dotnet publish src/Inventory/Inventory.csproj --no-restore -c Release -o /app

FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
USER $APP_UID
EXPOSE 8080
ENTRYPOINT ["dotnet", "Inventory.dll"]
