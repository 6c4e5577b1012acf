var builder = DistributedApplication.CreateBuilder(args);

var ordersDb = builder.AddPostgres("orders-db").WithDataVolume().AddDatabase("order-book", "orders");
var cache = builder.AddRedis("session-cache");

// In production operators run these two, as clusters of three. Aspire has no word for that.
var catalogueDb = builder.ExecutionContext.IsPublishMode
    ? builder.AddConnectionString("catalogue-db")
    : builder.AddPostgres("catalogue-db");
var queue = builder.AddRabbitMQ("shop-queue").ExcludeFromManifest().GetEndpoint("tcp").Property(EndpointProperty.Host);

var inventory = builder
    .AddProject<Projects.Inventory>("inventory")
    .WithEnvironment("INVENTORY_DATABASE", ordersDb)
    .WaitFor(ordersDb);

var orders = builder
    .AddProject<Projects.Orders>("orders")
    .WithReplicas(3)
    .WithReference(ordersDb, "Orders")
    .WithEnvironment("Services__Inventory", inventory.GetEndpoint("http"))
    .WithEnvironment("RabbitMq__Host", $"{queue}")
    .WaitFor(ordersDb);

var catalogue = builder
    .AddProject<Projects.Catalogue>("catalogue")
    .WithReplicas(3)
    .WithReference(catalogueDb, "Catalogue")
    .WithEnvironment("ConnectionStrings__Cache", $"{cache},abortConnect=false");

var storefront = builder
    .AddProject<Projects.Storefront>("storefront")
    .WithReplicas(3)
    .WithReference(cache, "Cache")
    .WithEnvironment("Services__Catalogue", catalogue.GetEndpoint("http"))
    .WithEnvironment("Orders__BaseUrl", orders.GetEndpoint("http"));

builder.AddProject<Projects.Notifier>("notifier").WithReplicas(2).WithEnvironment("RabbitMq__Host", $"{queue}");

builder
    .AddContainer("edge", "nginx", "1.29-alpine")
    .WithBindMount("nginx.conf", "/etc/nginx/nginx.conf", isReadOnly: true)
    .WithHttpEndpoint(targetPort: 8080)
    .WithExternalHttpEndpoints()
    .WaitFor(storefront);

builder.Build().Run();
