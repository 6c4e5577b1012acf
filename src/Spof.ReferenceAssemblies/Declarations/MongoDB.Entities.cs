// Declarations that the facts look for; signatures only, nothing here runs.
#nullable enable annotations

using System.Threading.Tasks;
using MongoDB.Driver;

namespace MongoDB.Entities
{
    public static class DB
    {
        public static Task InitAsync(string database, string host = "127.0.0.1", int port = 27017) => throw null!;

        public static Task InitAsync(string database, MongoClientSettings settings) => throw null!;
    }
}
