FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /shop
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Storefront/Storefront.csproj src/Storefront/
RUN dotnet restore src/Storefront/Storefront.csproj
COPY src/Storefront/ src/Storefront/
RUN dotnet publish src/Storefront/Storefront.csproj --no-restore -c Release -o /app

FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
USER $APP_UID
EXPOSE 8080
ENTRYPOINT ["dotnet", "Storefront.dll"]
