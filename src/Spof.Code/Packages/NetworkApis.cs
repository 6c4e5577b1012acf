using System.Data;
using System.Data.Common;
using Mono.Cecil;

namespace Spof.Code.Packages;

/// <summary>Lists the types through which IL contacts a server. UDP is omitted, because sending requires no receiver.</summary>
internal static class NetworkApis
{
    /// <summary>The type that starts other programs, which can contact any server.</summary>
    public const string ProcessType = "System.Diagnostics.Process";

    private static readonly string[] RequestMethods = ["Send", .. HttpVerbs.Common];

    /// <summary>For each type, the name prefixes of the methods that contact the server.</summary>
    private static readonly Dictionary<string, string[]> MethodPrefixesByType = new()
    {
        ["System.Net.Http.HttpClient"] = RequestMethods,
        ["System.Net.Http.HttpMessageInvoker"] = RequestMethods,
        ["System.Net.Http.Json.HttpClientJsonExtensions"] = RequestMethods,
        ["System.Net.Http.HttpClientExtensions"] = RequestMethods,
        ["System.Net.Http.IHttpClientFactory"] = [],
        ["System.Net.WebRequest"] = ["GetResponse", "BeginGetResponse"],
        ["System.Net.HttpWebRequest"] = ["GetResponse", "BeginGetResponse"],
        ["System.Net.WebClient"] = ["Download", "Upload", "Open"],
        ["System.Net.Mail.SmtpClient"] = ["Send"],
        ["System.Net.Sockets.Socket"] = ["Connect", "BeginConnect", "Receive", "BeginReceive"],
        ["System.Net.Sockets.SocketTaskExtensions"] = ["Connect", "Receive"],
        ["System.Net.Sockets.TcpClient"] = ["Connect", "BeginConnect", "GetStream"],
        ["System.Net.Sockets.UdpClient"] = ["Receive", "BeginReceive"],
        ["System.Net.Sockets.NetworkStream"] = [],
        ["System.Net.WebSockets.ClientWebSocket"] = ["Connect"],
        ["System.Net.Quic.QuicConnection"] = ["Connect"],
        ["System.DirectoryServices.Protocols.DirectoryConnection"] = ["Send"],
        ["System.ServiceModel.ClientBase`1"] = ["get_Channel"],
        ["Microsoft.AspNetCore.SignalR.Client.HubConnection"] = ["Start", "Invoke", "Send"],
        ["Grpc.Core.CallInvoker"] = ["Async", "Blocking"],
    };

    /// <summary>The attributes of interface methods whose generated implementation sends a request.</summary>
    private static readonly HashSet<string> ProxyAttributes =
    [
        "System.ServiceModel.OperationContractAttribute",
        .. RequestMethods.SelectMany(verb => new[] { $"Refit.{verb}Attribute", $"RestEase.{verb}Attribute" }),
    ];

    /// <summary>The abstractions of .NET behind which the application chooses a store, with the prefixes of their remote methods.</summary>
    private static readonly Dictionary<string, string[]> StoreMethodPrefixesByType = new()
    {
        [typeof(DbConnection).FullName!] = ["Open"],
        [typeof(IDbConnection).FullName!] = ["Open"],
        [typeof(DbCommand).FullName!] = ["Execute"],
        [typeof(IDbCommand).FullName!] = ["Execute"],
    };

    /// <summary>Returns true for the full metadata name of a type that can contact a server.</summary>
    public static bool IsNetworkType(string name) => MethodPrefixesByType.ContainsKey(name) || ProxyAttributes.Contains(name);

    public static bool IsSocket(TypeReference type) => type.Namespace == "System.Net.Sockets" && IsNetworkType(type.FullName);

    public static bool IsDatabaseType(string name) => StoreMethodPrefixesByType.ContainsKey(name);

    public static bool IsNetworkCall(MethodReference method) =>
        Matches(method, MethodPrefixesByType)
        || method is { Name: ".ctor", DeclaringType.Name: "TcpClient", Parameters.Count: 2 };

    /// <summary>Returns true for a call that reads a document from a path or a URL.</summary>
    public static bool IsXmlLoad(MethodReference method) =>
        method
            is {
                Name: "Load" or "Create",
                DeclaringType.Namespace: "System.Xml" or "System.Xml.Linq",
                Parameters: [{ ParameterType.Name: nameof(String) }, ..]
            };

    public static bool IsProxyAttribute(string name) => ProxyAttributes.Contains(name);

    public static bool IsDatabaseCall(MethodReference method) => Matches(method, StoreMethodPrefixesByType);

    public static bool IsProxyMethod(MethodDefinition method) =>
        method.IsAbstract && method.CustomAttributes.Any(attribute => ProxyAttributes.Contains(attribute.AttributeType.FullName));

    /// <summary>Returns true for a read or write that is remote if its stream belongs to a connection.</summary>
    public static bool IsStreamCall(MethodReference method) =>
        method.DeclaringType.Name
            is nameof(Stream)
                or nameof(TextWriter)
                or nameof(TextReader)
                or "PipeWriter"
                or "Socket"
                or "WebSocket"
        && HasPrefix(method, ["Read", "Write", "Flush", "Send", "BeginSend", "BeginWrite"]);

    /// <summary>Returns true for a call that runs or waits for code that the IL does not name.</summary>
    public static bool IsIndirectCall(MethodReference method) =>
        method.Name is nameof(Action.Invoke) or nameof(Delegate.DynamicInvoke) or nameof(WaitHandle.WaitOne)
        || method.DeclaringType.GetSimpleName() is nameof(TaskCompletionSource) or "ChannelWriter" or "ChannelReader" or "Lazy";

    private static bool Matches(MethodReference method, Dictionary<string, string[]> prefixesByType) =>
        prefixesByType.TryGetValue(method.DeclaringType.GetElementType().FullName, out var prefixes)
        && HasPrefix(method, prefixes);

    private static bool HasPrefix(MethodReference method, string[] prefixes) =>
        prefixes.Any(prefix => method.Name.StartsWith(prefix, StringComparison.Ordinal));
}
