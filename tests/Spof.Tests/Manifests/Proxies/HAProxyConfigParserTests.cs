using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.HAProxy;

namespace Spof.Manifests.Tests.Proxies;

public class HAProxyConfigParserTests
{
    [Fact]
    public void A_listener_is_a_route_only_if_it_has_servers()
    {
        var routes = Parse(
            """
            global
                maxconn 100
            defaults
                mode tcp
            listen stats
                bind *:7000
                stats enable
            listen batman
                bind *:5000
                option httpchk
                default-server inter 3s fall 3
                server pg1 pg1:5432 maxconn 100 check port 8008
                server pg2 pg2:5432 check backup   # spare
                server old old:5432 disabled
            """
        );

        Assert.Equal(["#:5000 -> pg1:5432, pg2:5432*"], routes.FormatRoutes());
        Assert.Equal(
            (5000, "listen batman", 8),
            (routes.Routes[0].ListenPort, routes.Routes[0].At.Text, routes.Routes[0].At.At.Line)
        );
        Assert.Equal([7000], routes.SelfServedPorts);
        Assert.Empty(routes.Gaps);
        Assert.Empty(routes.Unknowns);
    }

    [Fact]
    public void Frontends_route_to_their_backends_by_path_and_host()
    {
        var routes = Parse(
            """
            frontend web
                bind :80
                acl is_api path_beg /api
                acl is_admin hdr(host) -i admin.local
                use_backend api if is_api
                use_backend admin if is_admin
                default_backend site
            backend api
                server a1 10.0.0.1:8080 check
                server a2 10.0.0.2:8080 check
            backend admin
                server adm admin:80
            backend site
                server-template web 3 _http._tcp.web.local:80 check
            """
        );

        Assert.Equal(
            ["#/api -> 10.0.0.1:8080, 10.0.0.2:8080", "#admin.local:80 -> admin:80", "#:80 -> _http._tcp.web.local:80"],
            routes.FormatRoutes()
        );
        Assert.Equal(["/api", null, null], routes.Routes.Select(r => r.Path));
        Assert.Equal([null, "admin.local", null], routes.Routes.Select(r => r.Host));
    }

    [Theory]
    [InlineData("use_backend a if { path_beg /a }", "#/a -> a:1", "#:80 -> s:1")]
    [InlineData("use_backend a if { path -m beg -i /a /b }", "#/a -> a:1", "#/b -> a:1", "#:80 -> s:1")]
    [InlineData("acl x path_beg /a\n acl x path_beg /b\n use_backend a if x", "#/a -> a:1", "#/b -> a:1", "#:80 -> s:1")]
    [InlineData("use_backend a unless { path_beg /s }", "#/s -> s:1", "#:80 -> a:1")]
    [InlineData("use_backend a if !{ path_beg /s }", "#/s -> s:1", "#:80 -> a:1")]
    [InlineData(
        "use_backend a if { path_beg /a } or { hdr(host) -i a.local }",
        "#/a -> a:1",
        "#a.local:80 -> a:1",
        "#:80 -> s:1"
    )]
    [InlineData("use_backend a if { path_beg /a } { hdr(host) -i a.local }", "#/a -> a:1", "#:80 -> s:1")]
    [InlineData(
        "use_backend a if { path_beg /a/x }\n use_backend b if { path_beg /a }",
        "#/a/x -> a:1",
        "#/a -> b:1",
        "#:80 -> s:1"
    )]
    [InlineData("use_backend a", "#:80 -> a:1")]
    [InlineData("use_backend a if { method POST }", "#:80 -> a:1, s:1")]
    [InlineData("use_backend a if { nbsrv(s) lt 1 }", "#:80 -> a:1*, s:1")]
    [InlineData("use_backend a if { nbsrv(a) gt 0 }", "#:80 -> a:1, s:1*")]
    public void Conditions_are_evaluated_in_order(string rules, params string[] expected)
    {
        var routes = Parse(
            $"frontend web\n bind :80\n {rules}\n default_backend s\nbackend a\n server a a:1\nbackend b\n server b b:1\nbackend s\n server s s:1\n"
        );

        Assert.Equal(expected, routes.FormatRoutes());
        // Each backend receives only one kind of request, so there is no failover between them.
        Assert.Equal(rules.Contains("method", StringComparison.Ordinal), routes.Routes[^1].IsSplit);
    }

    /// <summary>
    /// Without a health check, a failed server stays in rotation. Its share of the requests fails, and its backup is never used.
    /// </summary>
    [Theory]
    [InlineData("server a a:1\n server b b:1", "#:80 -> a:1, b:1", true)]
    [InlineData("server a a:1 check\n server b b:1 check", "#:80 -> a:1, b:1", false)]
    [InlineData("default-server check inter 2s\n server a a:1\n server b b:1", "#:80 -> a:1, b:1", false)]
    [InlineData("option redispatch\n server a a:1\n server b b:1", "#:80 -> a:1, b:1", false)]
    [InlineData("server a a:1\n server b b:1 backup", "#:80 -> a:1", false)]
    [InlineData("server a a:1 check\n server b b:1 backup", "#:80 -> a:1, b:1*", false)]
    public void Only_a_server_with_a_health_check_fails_over(string servers, string expected, bool isSplit)
    {
        var routes = Parse($"listen web\n bind :80\n {servers}\n");

        Assert.Equal([expected], routes.FormatRoutes());
        Assert.Equal(isSplit, routes.Routes[0].IsSplit);
    }

    [Fact]
    public void Servers_of_a_template_are_unknown_and_the_structure_is_kept()
    {
        var routes = Parse(
            """
            listen master
                bind *:5000
                option httpchk OPTIONS /master
            {{range gets "/members/*"}}    server {{base .Key}} {{$data := json .Value}}{{base (replace (index (split $data.conn_url "/") 2) "@" "" -1)}} maxconn 100 check port 8008
            {{end}}
            listen replicas
                bind *:5001
                server fixed pg:5432
            {{range gets "/members/*"}}    server x {{.Key}}
            {{end}}
            """,
            "haproxy.tmpl"
        );

        Assert.Equal(["#:5000 -> ", "#:5001 -> pg:5432"], routes.FormatRoutes());
        Assert.Equal(2, routes.Unknowns.Length);
        Assert.All(routes.Unknowns, u => Assert.Contains("a template generates the servers", u.Reason));
    }

    [Fact]
    public void A_backend_that_is_not_in_the_file_is_unknown()
    {
        var routes = Parse("frontend f\n  bind *:80\n  default_backend nobody\n");

        Assert.Equal(["#:80 -> "], routes.FormatRoutes());
        Assert.Contains("no backend 'nobody'", Assert.Single(routes.Unknowns).Reason);
    }

    [Fact]
    public void Addresses_come_from_the_environment_of_the_container()
    {
        var routes = ProxyText.Parse(
            new HAProxyConfigParser(),
            "listen l\n bind \"*:${PORT}\"\n server a \"${DB_HOST}:5432\"\n server b \"${OTHER}:5432\"\n",
            "haproxy.cfg",
            new() { ["PORT"] = "5000", ["DB_HOST"] = "db" }
        );

        Assert.Equal(["#:5000 -> db:5432"], routes.FormatRoutes());
        Assert.Contains("'OTHER' has no default", Assert.Single(routes.Unknowns).Reason);
    }

    [Fact]
    public void A_listener_on_a_socket_file_or_several_ports_has_no_single_port()
    {
        var routes = Parse("listen a\n bind /run/x.sock\n bind *:80,*:81\n server s s:1\n");

        Assert.Null(Assert.Single(routes.Routes).ListenPort);
    }

    [Theory]
    [InlineData("haproxy.cfg", "frontend a\n", true)]
    [InlineData("lb.cfg", "defaults\nlisten a\n", true)]
    [InlineData("haproxy.cfg", "# frontend\nnothing", false)]
    [InlineData("setup.cfg", "[metadata]\nname = backend", false)]
    [InlineData("README.md", "backend x", false)]
    public void Only_HAProxy_files_are_recognized(string fileName, string text, bool expected) =>
        Assert.Equal(expected, new HAProxyConfigParser().CanParse(fileName, text));

    [Theory]
    [InlineData("")]
    [InlineData("listen")]
    [InlineData("frontend\n bind\n server\n use_backend\n default_backend\n acl\n")]
    [InlineData("backend b\n server a\n server x :\n")]
    [InlineData("listen a\n bind \"unclosed\n server \\")]
    public void Broken_input_never_throws(string text) => Assert.NotNull(Parse(text));

    private static ProxyRoutes Parse(string text, string fileName = "haproxy.cfg") =>
        ProxyText.Parse(new HAProxyConfigParser(), text, fileName);
}
