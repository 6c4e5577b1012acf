// Declarations that the facts look for; signatures only, nothing here runs.
#nullable enable annotations

using System;
using Microsoft.Extensions.DependencyInjection;

namespace Hangfire
{
    public interface IGlobalConfiguration { }

    public interface IGlobalConfiguration<out T> : IGlobalConfiguration
    {
        T Entry { get; }
    }

    public class GlobalConfiguration : IGlobalConfiguration
    {
        public static IGlobalConfiguration Configuration => throw null!;
    }

    public abstract class JobStorage
    {
        public static JobStorage Current { get; set; }
    }

    public enum CompatibilityLevel
    {
        Version_110 = 110,
        Version_170 = 170,
        Version_180 = 180,
    }

    public static class CompatibilityLevelExtensions
    {
        public static IGlobalConfiguration SetDataCompatibilityLevel(
            this IGlobalConfiguration configuration,
            CompatibilityLevel compatibilityLevel
        ) => throw null!;
    }

    public static class GlobalConfigurationExtensions
    {
        public static IGlobalConfiguration<TStorage> UseStorage<TStorage>(
            this IGlobalConfiguration configuration,
            TStorage storage
        )
            where TStorage : JobStorage => throw null!;

        public static IGlobalConfiguration UseSimpleAssemblyNameTypeSerializer(this IGlobalConfiguration configuration) =>
            throw null!;

        public static IGlobalConfiguration UseRecommendedSerializerSettings(this IGlobalConfiguration configuration) =>
            throw null!;

        public static IGlobalConfiguration UseColouredConsoleLogProvider(this IGlobalConfiguration configuration) => throw null!;
    }

    public static class HangfireServiceCollectionExtensions
    {
        public static IServiceCollection AddHangfire(
            this IServiceCollection services,
            Action<IGlobalConfiguration> configuration
        ) => throw null!;

        public static IServiceCollection AddHangfire(
            this IServiceCollection services,
            Action<IServiceProvider, IGlobalConfiguration> configuration
        ) => throw null!;
    }

    public static class InMemoryStorageExtensions
    {
        public static IGlobalConfiguration<Hangfire.InMemory.InMemoryStorage> UseInMemoryStorage(
            this IGlobalConfiguration configuration
        ) => throw null!;
    }
}

namespace Hangfire.InMemory
{
    public sealed class InMemoryStorage : JobStorage { }
}

namespace Hangfire.MemoryStorage
{
    public class MemoryStorage : JobStorage { }

    public static class MemoryStorageExtensions
    {
        public static IGlobalConfiguration<MemoryStorage> UseMemoryStorage(this IGlobalConfiguration configuration) =>
            throw null!;
    }
}
