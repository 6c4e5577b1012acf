using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace GoodExamples;

/// <summary>The servers that the HTTP and gRPC examples call.</summary>
public static class Backend
{
    private static readonly byte[] EmptyGrpcMessage = new byte[5];

    public static WebApplication ServeHttp(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapFallback(() => "ok");
        return app;
    }

    public static WebApplication ServeGrpc(WebApplicationBuilder builder)
    {
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ConfigureEndpointDefaults(e => e.Protocols = HttpProtocols.Http2));
        var app = builder.Build();
        app.Run(async context =>
        {
            await context.Request.Body.CopyToAsync(Stream.Null);
            context.Response.ContentType = "application/grpc";
            context.Response.AppendTrailer("grpc-status", "0");
            await context.Response.Body.WriteAsync(EmptyGrpcMessage);
        });
        return app;
    }
}
