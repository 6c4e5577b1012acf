using Spof.Model.Json.Migrations;

namespace Spof.Model.Tests;

public sealed class PremiseSentenceMigrationTests
{
    [Theory]
    [InlineData("a route or job requires 'Mail' in Desk.Web", "required(Mail, Desk.Web)")]
    [InlineData("production uses Drafts in Desk", "used(Drafts, Desk)")]
    [InlineData("a cookie, token or form uses the keys of Desk", "keys-used(Desk)")]
    [InlineData("Mail in desk/Program.cs does not retry", "no-retries(Mail, desk/Program.cs)")]
    [InlineData("Mail in desk/Program.cs does not retry calls to Mail:Url", "no-retries(Mail, desk/Program.cs, Mail:Url)")]
    [InlineData("no retries come from Acme.Platform, Acme.Web and 1 more", "no-retries-from(Acme.Platform)")]
    [InlineData("the sessions in Web/Program.cs must still be shared", "unshared(the sessions, Web/Program.cs)")]
    [InlineData("only one instance may run Sweeper in Sweeper.cs", "exclusive(Sweeper, Sweeper.cs)")]
    [InlineData("no argument or unread variable changes how web listens", "default-listener(web)")]
    [InlineData("no unread setting of web maps /health", "unmapped(web, /health)")]
    [InlineData("no library or middleware of web answers /ready", "unanswered(web, /ready)")]
    [InlineData("a migration of web can take over 30 s", "slow-migration(web)")]
    [InlineData("the cluster has only 3 zones", "few-zones()")]
    [InlineData("web is updated while it runs its fewest instances", "updated-at-minimum(web)")]
    [InlineData("a new pod of web can get another host", "changes-host(web)")]
    [InlineData("job Sweep must run while there are no requests", "runs-when-idle(job Sweep)")]
    [InlineData("web stays connected during a failover of db", "stays-connected(web, db)")]
    [InlineData("web calls db on port 5433, which it does not offer", "failed-check(web, port db:5433)")]
    [InlineData("no-retries(Mail, desk/Program.cs)", null)]
    [InlineData("web requires db", null)]
    public void A_stored_sentence_gives_the_id_of_its_premise(string text, string? id) =>
        Assert.Equal(id, PremiseSentenceMigration.FindId(text));
}
