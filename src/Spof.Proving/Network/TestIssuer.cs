using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Spof.Proving.Network;

/// <summary>The user for whom the <see cref="TestIssuer"/> creates tokens.</summary>
/// <param name="Audiences">The values of the <c>aud</c> claim.</param>
/// <param name="Roles">The values of the <c>role</c> and <c>roles</c> claims.</param>
/// <param name="Scopes">The values of the <c>scope</c> and <c>scp</c> claims.</param>
/// <param name="Claims">Further claims, which replace the defaults. A value may be a JSON object or array.</param>
internal sealed record TestUser(
    ImmutableArray<string> Audiences,
    ImmutableArray<string> Roles,
    ImmutableArray<string> Scopes,
    ImmutableDictionary<string, string> Claims
)
{
    /// <summary>Gets the user whose audiences and roles come from the settings of the programs.</summary>
    public static TestUser Default { get; } = new([], [], [], []);
}

/// <summary>An OpenID Connect provider for one run. Its key exists only in memory, and it answers below any path.</summary>
internal sealed class TestIssuer : IDisposable
{
    private const string MetadataPath = "/.well-known/openid-configuration";
    private const string AuthorizationPath = "/spof/authorize";
    private const string KeysPath = "/spof/keys";
    private const string UserInfoPath = "/spof/userinfo";
    private const string TokenPath = "/token";
    private const string UserId = "00000000-0000-0000-0000-000000000001";
    private static readonly TimeSpan TokenLifetime = TimeSpan.FromHours(12);

    private readonly RSA _rsa = RSA.Create(2048);
    private readonly TestUser _user;
    private readonly string _name;
    private readonly string _origin;
    private readonly SigningCredentials _credentials;
    private volatile string? _idToken;

    /// <param name="user">The user.</param>
    /// <param name="authority">The URL that the programs have for the issuer, or for its metadata.</param>
    public TestIssuer(TestUser user, string authority)
    {
        _user = user;
        _name = authority.Replace(MetadataPath, "", StringComparison.OrdinalIgnoreCase);
        _origin = new Uri(authority).GetLeftPart(UriPartial.Authority);
#pragma warning disable SPOF4004 // The tokens must become invalid when the run ends.
        _credentials = new(new RsaSecurityKey(_rsa) { KeyId = $"{Guid.NewGuid():N}" }, SecurityAlgorithms.RsaSha256);
#pragma warning restore SPOF4004
        AccessToken = CreateToken(user.Audiences, nonce: null);
    }

    public string AccessToken { get; }

    /// <summary>Signs the user in, as if a browser had followed a redirect.</summary>
    /// <returns>The path and query of the program's callback; null if the URL does not start an authorization code flow here.</returns>
    public string? Authorize(string location)
    {
        if (
            !location.StartsWith(_origin + AuthorizationPath, StringComparison.Ordinal)
            || !Uri.TryCreate(location, UriKind.Absolute, out var url)
        )
        {
            return null;
        }

        var query = System.Web.HttpUtility.ParseQueryString(url.Query);
        if (query["response_type"] != "code" || !Uri.TryCreate(query["redirect_uri"], UriKind.Absolute, out var callback))
        {
            return null;
        }

        _idToken = CreateToken([query["client_id"] ?? ""], query["nonce"]);
        return $"{callback.AbsolutePath}?code=test&state={Uri.EscapeDataString(query["state"] ?? "")}";
    }

    /// <summary>Returns the response for a request; null for an unknown path.</summary>
    public StubResponse? Respond(HttpRequestHead request)
    {
        var path = request.Path.TrimEnd('/');
        var body = path switch
        {
            KeysPath => CreateKeySet(),
            UserInfoPath => CreateClaims(),
            _ when path.EndsWith(MetadataPath, StringComparison.Ordinal) => CreateMetadata(),
            _ when path.EndsWith(TokenPath, StringComparison.Ordinal) => CreateTokenResponse(),
            _ => null,
        };
        return body is null ? null : new(path, 200, "application/json", body.ToJsonString());
    }

    public void Dispose() => _rsa.Dispose();

    private static JsonArray ToArray(IEnumerable<string> values) => [.. values.Select(value => (JsonNode)value)];

    private static JsonNode? ParseClaim(string value)
    {
        try
        {
            return value is ['{' or '[', ..] ? JsonNode.Parse(value) : value;
        }
        catch (JsonException)
        {
            return value;
        }
    }

    private JsonObject CreateMetadata() =>
        new()
        {
            ["issuer"] = _name,
            ["jwks_uri"] = _origin + KeysPath,
            ["authorization_endpoint"] = _origin + AuthorizationPath,
            ["token_endpoint"] = _origin + TokenPath,
            ["userinfo_endpoint"] = _origin + UserInfoPath,
            ["response_types_supported"] = ToArray(["code"]),
            ["id_token_signing_alg_values_supported"] = ToArray([SecurityAlgorithms.RsaSha256]),
        };

    private JsonObject CreateKeySet()
    {
        var publicKey = _rsa.ExportParameters(includePrivateParameters: false);
        JsonNode key = new JsonObject
        {
            ["kty"] = JsonWebAlgorithmsKeyTypes.RSA,
            ["use"] = JsonWebKeyUseNames.Sig,
            ["kid"] = _credentials.Kid,
            ["n"] = Base64UrlEncoder.Encode(publicKey.Modulus),
            ["e"] = Base64UrlEncoder.Encode(publicKey.Exponent),
        };
        return new() { ["keys"] = new JsonArray(key) };
    }

    private JsonObject CreateTokenResponse() =>
        new()
        {
            ["token_type"] = "Bearer",
            ["access_token"] = AccessToken,
            ["refresh_token"] = "test",
            ["id_token"] = _idToken,
            ["expires_in"] = (int)TokenLifetime.TotalSeconds,
        };

    private JsonObject CreateClaims()
    {
        // Some programs split the first scope claim at spaces, and others look for a claim with one scope.
        var scopes = string.Join(' ', _user.Scopes);
        var claims = new JsonObject
        {
            ["sub"] = UserId,
            ["oid"] = UserId,
            ["name"] = "Test User",
            ["preferred_username"] = "test",
            ["email"] = "test@example.com",
            ["role"] = ToArray(_user.Roles),
            ["roles"] = ToArray(_user.Roles),
            ["scope"] = ToArray(_user.Scopes.Prepend(scopes).Distinct()),
            ["scp"] = scopes,
        };
        foreach (var (name, value) in _user.Claims)
        {
            claims[name] = ParseClaim(value);
        }

        return claims;
    }

    private string CreateToken(IEnumerable<string> audiences, string? nonce)
    {
        var now = DateTimeOffset.UtcNow;
        var claims = CreateClaims();
        claims.TryAdd("iss", _name);
        claims["aud"] = ToArray(audiences);
        claims["iat"] = now.ToUnixTimeSeconds();
        claims["nbf"] = now.ToUnixTimeSeconds();
        claims["exp"] = now.Add(TokenLifetime).ToUnixTimeSeconds();
        if (nonce is not null)
        {
            claims["nonce"] = nonce;
        }

        return new JsonWebTokenHandler().CreateToken(claims.ToJsonString(), _credentials);
    }
}
