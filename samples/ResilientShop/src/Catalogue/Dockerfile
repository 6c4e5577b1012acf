FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /shop
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Catalogue/Catalogue.csproj src/Catalogue/
RUN dotnet restore src/Catalogue/Catalogue.csproj
COPY src/Catalogue/ src/Catalogue/
RUN dotnet publish src/Catalogue/Catalogue.csproj --no-restore -c Release -o /app

FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
USER $APP_UID
EXPOSE 8080
ENTRYPOINT ["dotnet", "Catalogue.dll"]
