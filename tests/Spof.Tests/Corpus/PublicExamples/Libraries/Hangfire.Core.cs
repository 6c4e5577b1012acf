// Declares the Hangfire APIs that the examples use, because no available registry has the package.
using System;
using System.Linq.Expressions;
using System.Threading.Tasks;
using Microsoft.Extensions.DependencyInjection;

namespace Hangfire
{
    public interface IGlobalConfiguration { }

    public interface IBackgroundJobClient { }

    public enum CompatibilityLevel { Version_170 = 170 }

    public static class GlobalConfigurationExtensions
    {
        public static IGlobalConfiguration SetDataCompatibilityLevel(this IGlobalConfiguration configuration, CompatibilityLevel level) => configuration;
        public static IGlobalConfiguration UseSimpleAssemblyNameTypeSerializer(this IGlobalConfiguration configuration) => configuration;
        public static IGlobalConfiguration UseRecommendedSerializerSettings(this IGlobalConfiguration configuration) => configuration;
    }

    public static class HangfireServiceCollectionExtensions
    {
        public static IServiceCollection AddHangfire(this IServiceCollection services, Action<IGlobalConfiguration> configuration) => services;
        public static IServiceCollection AddHangfireServer(this IServiceCollection services) => services;
    }

    public static class MemoryStorageExtensions
    {
        public static IGlobalConfiguration UseMemoryStorage(this IGlobalConfiguration configuration) => configuration;
        public static IGlobalConfiguration UseInMemoryStorage(this IGlobalConfiguration configuration) => configuration;
    }

    public static class SqlServerStorageExtensions
    {
        public static IGlobalConfiguration UseSqlServerStorage(this IGlobalConfiguration configuration, string nameOrConnectionString) => configuration;
    }

    public static class BackgroundJobClientExtensions
    {
        public static string Enqueue<T>(this IBackgroundJobClient client, Expression<Func<T, Task>> methodCall) => "";
    }

    public static class RecurringJob
    {
        public static void AddOrUpdate<T>(string recurringJobId, Expression<Func<T, Task>> methodCall, string cronExpression) { }
    }
}
