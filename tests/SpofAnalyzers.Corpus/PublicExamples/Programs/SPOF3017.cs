// These places were labelled before the rule saw them.
//# SPOF3017 | first none | A percentage splits outgoing mail between two vendors and neither covers for the other
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public record Letter(string Recipient, string Body);
public interface IPostman { Task DeliverAsync(Letter letter, CancellationToken token); }
public class EstablishedPostman(HttpClient http) : IPostman
{
    public async Task DeliverAsync(Letter letter, CancellationToken token) => (await http.PostAsJsonAsync("outbound", letter, token)).EnsureSuccessStatusCode();
}
public class TrialPostman(HttpClient http) : IPostman
{
    public async Task DeliverAsync(Letter letter, CancellationToken token) => (await http.PostAsJsonAsync("letters", letter, token)).EnsureSuccessStatusCode();
}
public class SplitPostman(HttpClient establishedHttp, HttpClient trialHttp, int trialShare) : IPostman
{
    private static readonly Random Dice = new();
    private readonly IPostman _established = new EstablishedPostman(establishedHttp);
    private readonly IPostman _trial = new TrialPostman(trialHttp);
    public async Task DeliverAsync(Letter letter, CancellationToken token)
    {
        var draw = Dice.Next(0, 100);
        if (draw < trialShare) await _trial.DeliverAsync(letter, token);
        else await _established.DeliverAsync(letter, token);
    }
}
//# SPOF3017 | first none | A separate picker draws one text message carrier and the sender tries only that one
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public interface ICarrier { Task TextAsync(string phone, string words, CancellationToken token); }
public class WebCarrier(HttpClient http) : ICarrier
{
    public async Task TextAsync(string phone, string words, CancellationToken token) => (await http.PostAsJsonAsync("texts", new { phone, words }, token)).EnsureSuccessStatusCode();
}
public interface ICarrierPicker { ICarrier Pick(); }
public class LotteryPicker(IEnumerable<ICarrier> carriers) : ICarrierPicker
{
    private readonly List<ICarrier> _carriers = [.. carriers];
    public ICarrier Pick()
    {
        var slot = Random.Shared.Next(_carriers.Count);
        return _carriers[slot];
    }
}
public class TextSender(ICarrierPicker picker)
{
    public async Task NotifyAsync(string phone, string words, CancellationToken token)
    {
        var carrier = picker.Pick();
        await carrier.TextAsync(phone, words, token);
    }
}
//# SPOF3017 | first none | now none | Sign-in asks one randomly drawn directory server and uses the cloud only when none is configured
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class SignInCheck(HttpClient http, IConfiguration settings)
{
    public async Task<bool> AdmitAsync(string account, CancellationToken token)
    {
        var directoryServers = settings.GetSection("Directories").Get<List<string>>() ?? [];
        string? host = null;
        if (directoryServers.Count > 0)
        {
            var dice = new Random();
            host = directoryServers[dice.Next(directoryServers.Count)];
        }
        if (string.IsNullOrEmpty(host)) return await AskCloudAsync(account, token);
        return await AskDirectoryAsync(host, account, token);
    }
    private Task<bool> AskCloudAsync(string account, CancellationToken token) =>
        http.GetFromJsonAsync<bool>($"members/{Uri.EscapeDataString(account)}", token);
    private Task<bool> AskDirectoryAsync(string host, string account, CancellationToken token) =>
        http.GetFromJsonAsync<bool>($"{host}/accounts/{Uri.EscapeDataString(account)}", token);
}
//# SPOF3017 | first none | now none | A message handler points each request at one random discovered instance and sends it once
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public record Replica(string Name, Uri Root);
public interface IReplicaCatalog { Task<IReadOnlyList<Replica>> ListAsync(string application, CancellationToken token); }
public class SpreadingHandler(IReplicaCatalog catalog, string application) : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage outgoing, CancellationToken token)
    {
        var replicas = await catalog.ListAsync(application, token);
        if (replicas.Count == 0) throw new InvalidOperationException($"Nothing is running for {application}.");
        var replica = replicas[Random.Shared.Next(replicas.Count)];
        outgoing.RequestUri = new Uri(replica.Root, outgoing.RequestUri?.PathAndQuery);
        return await base.SendAsync(outgoing, token);
    }
}
//# SPOF3017 | first none | now none | Cluster members are learned from one random seed node and the other seeds are never asked
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class ClusterMap(HttpClient http, IEnumerable<Uri> seeds)
{
    private readonly List<Uri> _seeds = seeds.Distinct().ToList();
    public IReadOnlyList<string> Members { get; private set; } = [];
    public async Task JoinAsync(CancellationToken token)
    {
        var contact = _seeds[Random.Shared.Next(_seeds.Count)];
        var roster = await ReadRosterAsync(contact, token);
        if (roster.Length > 0) Members = roster;
    }
    private async Task<string[]> ReadRosterAsync(Uri node, CancellationToken token)
    {
        var text = await http.GetStringAsync(new Uri(node, "roster"), token);
        return text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
//# none | Model backends are drawn at random and struck off until one answers
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class ModelClient(HttpClient http)
{
    public Task<string> AskAsync(string question, CancellationToken token) => http.GetStringAsync($"answers?q={Uri.EscapeDataString(question)}", token);
}
public class ModelGateway(ModelClient[] backends, ILogger<ModelGateway> log)
{
    private readonly Random _dice = new();
    public async Task<string> AskAsync(string question, CancellationToken token)
    {
        var remaining = backends.ToList();
        do
        {
            var backend = remaining.ElementAt(_dice.Next(0, remaining.Count));
            remaining.Remove(backend);
            try { return await backend.AskAsync(question, token); }
            catch (Exception problem) when (remaining.Count > 0 && !token.IsCancellationRequested) { log.LogWarning(problem, "{Left} backends are left", remaining.Count); }
        } while (remaining.Count > 0);
        throw new InvalidOperationException("Every backend was struck off.");
    }
}
//# none | Catalogue mirrors are shuffled and then tried one after another
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class CatalogueLookup(HttpClient http, Uri[] mirrors)
{
    public async Task<string> FindAsync(string term, CancellationToken token)
    {
        Exception? latest = null;
        foreach (var mirror in mirrors.OrderBy(_ => Random.Shared.Next()))
        {
            try
            {
                using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
                limit.CancelAfter(TimeSpan.FromSeconds(5));
                return await http.GetStringAsync(new Uri(mirror, $"titles?term={Uri.EscapeDataString(term)}"), limit.Token);
            }
            catch (Exception problem) when (!token.IsCancellationRequested) { latest = problem; }
        }
        throw new InvalidOperationException("The catalogue is out of reach.", latest);
    }
}
//# none | One of several in-memory sound providers is drawn so that a chime varies
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class ToneProvider(float[] wave)
{
    private int _cursor;
    public void Rewind() => _cursor = 0;
    public float Read() => _cursor < wave.Length ? wave[_cursor++] : 0f;
}
public class ChimeSet(IEnumerable<float[]> waves)
{
    private readonly List<ToneProvider> _toneProviders = waves.Select(wave => new ToneProvider(wave)).ToList();
    public ToneProvider? Draw(Random dice)
    {
        if (_toneProviders.Count == 0) return null;
        var tone = _toneProviders[dice.Next(_toneProviders.Count)];
        tone.Rewind();
        return tone;
    }
}
//# none | A traffic generator calls random routes of a single site and only logs failures
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public class TrafficMaker(HttpClient http, ILogger<TrafficMaker> log)
{
    public async Task BurstAsync(string site, CancellationToken token)
    {
        string[] endpoints = ["/shelf", "/basket", "/offers", "/slow-page"];
        var visits = new List<Task>();
        for (var n = 0; n < 12; n++)
        {
            var route = endpoints[Random.Shared.Next(endpoints.Length)];
            visits.Add(VisitAsync(site + route, token));
        }
        await Task.WhenAll(visits);
    }
    private async Task VisitAsync(string address, CancellationToken token)
    {
        try
        {
            using var reply = await http.GetAsync(address, token);
            log.LogInformation("{Address} gave {Code}", address, reply.StatusCode);
        }
        catch (Exception problem) { log.LogError(problem, "{Address} gave no reply", address); }
    }
}
//# none | A simulator stamps made-up readings with a random provider name
var builder = WebApplication.CreateBuilder(args);
builder.Build().Run();
public record Reading(string Provider, string Quantity, double Amount, DateTimeOffset Taken);
public class ReadingSimulator(Action<Reading> emit)
{
    private readonly Random _dice = new();
    private readonly List<string> _providerNames = ["boiler", "press", "conveyor"];
    private readonly List<string> _quantities = ["heat", "speed", "load"];
    public void Tick(DateTimeOffset now)
    {
        var provider = _providerNames[_dice.Next(_providerNames.Count)];
        var quantity = _quantities[_dice.Next(_quantities.Count)];
        emit(new Reading(provider, quantity, _dice.NextDouble() * 50, now));
    }
}
