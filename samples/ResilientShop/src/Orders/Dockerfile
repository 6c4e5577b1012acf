FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /shop
COPY Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/Orders/Orders.csproj src/Orders/
RUN dotnet restore src/Orders/Orders.csproj
COPY src/Orders/ src/Orders/
RUN dotnet publish src/Orders/Orders.csproj --no-restore -c Release -o /app

FROM mcr.microsoft.com/dotnet/aspnet:11.0
WORKDIR /app
COPY --from=build /app .
USER $APP_UID
EXPOSE 8080
ENTRYPOINT ["dotnet", "Orders.dll"]
