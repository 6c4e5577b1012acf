using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class InMemorySagaRuleTests
{
    private const string Cap = """
        using System;
        namespace DotNetCore.CAP { public class CapOptions { } }
        namespace Microsoft.Extensions.DependencyInjection
        {
            using DotNetCore.CAP;
            public static class CapExtensions
            {
                public static IServiceCollection AddCap(this IServiceCollection services, Action<CapOptions> setup) => services;
                public static CapOptions UseInMemoryStorage(this CapOptions options) => options;
                public static CapOptions UsePostgreSql(this CapOptions options, string connection) => options;
            }
        }
        """;

    private const string Bus = """
        namespace NServiceBus
        {
            public class EndpointConfiguration { public EndpointConfiguration(string name) { } }
            public class PersistenceDefinition { }
            public class NonDurablePersistence : PersistenceDefinition { }
            public class SqlPersistence : PersistenceDefinition { }
            public static class PersistenceConfig { public static void UsePersistence<T>(this EndpointConfiguration config) where T : PersistenceDefinition { } }
        }
        """;

    private const string Saga = """
        class OrderState : MassTransit.SagaStateMachineInstance
        {
            public Guid CorrelationId { get; set; }
            public string CurrentState { get; set; } = "";
        }
        class OrderMachine : MassTransit.MassTransitStateMachine<OrderState> { }
        """;

    private static string CreateProgram(string statements) =>
        $$"""
            using MassTransit;
            using NServiceBus;
            using Microsoft.Extensions.DependencyInjection.Extensions;
            var builder = WebApplication.CreateBuilder(args);
            {{statements}}
            builder.Build().Run();
            """;

    private static string CreateMassTransitSource(string calls) =>
        CreateProgram($"builder.Services.AddMassTransit(bus => {{ {calls} }});");

    private static RuleTest Test =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4008",
            Libraries = [("DotNetCore.CAP", Cap), ("NServiceBus.Core", Bus)],
        };

    [Theory]
    [InlineData("bus.AddSagaStateMachine<OrderMachine, OrderState>().[|InMemoryRepository|]();")]
    [InlineData("var saga = bus.AddSagaStateMachine<OrderMachine, OrderState>(); saga.[|InMemoryRepository|]();")]
    [InlineData("if (args.Length > 0) { bus.AddSagaStateMachine<OrderMachine, OrderState>().[|InMemoryRepository|](); }")]
    [InlineData("bus.[|SetInMemorySagaRepositoryProvider|](); bus.AddSagaStateMachine<OrderMachine, OrderState>();")]
    [InlineData("bus.[|AddInMemoryInboxOutbox|]();")]
    public Task In_memory_MassTransit_sagas_and_outboxes_are_reported(string calls) =>
        Test.VerifyAsync(CreateMassTransitSource(calls), Saga);

    [Theory]
    [InlineData("var endpoint = new EndpointConfiguration(\"shop\"); endpoint.[|UsePersistence<NonDurablePersistence>|]();")]
    [InlineData("builder.Services.AddCap(cap => cap.[|UseInMemoryStorage|]());")]
    public Task Other_stores_in_memory_are_reported(string statements) => Test.VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData("bus.UsingInMemory((context, configurator) => configurator.UseInMemoryOutbox(context));")]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { bus.AddSagaStateMachine<OrderMachine, OrderState>().InMemoryRepository(); }"
    )]
    [InlineData(
        "var saga = bus.AddSagaStateMachine<OrderMachine, OrderState>(); if (args.Length > 0) { saga.InMemoryRepository(); } else { saga.TableRepository(); }"
    )]
    [InlineData(
        "bus.SetInMemorySagaRepositoryProvider(); bus.AddSagaStateMachine<OrderMachine, OrderState>().TableRepository();"
    )]
    [InlineData("bus.SetInMemorySagaRepositoryProvider();")]
    [InlineData("var useInMemory = args.Length > 0; if (useInMemory) { bus.AddInMemoryInboxOutbox(); }")]
    public Task Other_buses_are_not_reported(string calls) =>
        Test.VerifyAsync(
            CreateMassTransitSource(calls),
            Saga,
            "static class Table { public static void TableRepository<T>(this MassTransit.ISagaRegistrationConfigurator<T> saga) where T : class, MassTransit.ISaga { } }".Replace(
                "TableRepository",
                calls.Contains("TableRepository") ? "TableRepository" : "Tables"
            )
        );

    [Theory]
    [InlineData("var endpoint = new EndpointConfiguration(\"shop\"); endpoint.UsePersistence<SqlPersistence>();")]
    [InlineData(
        "var endpoint = new EndpointConfiguration(\"shop\"); if (args.Length > 0) { endpoint.UsePersistence<NonDurablePersistence>(); } else { endpoint.UsePersistence<SqlPersistence>(); }"
    )]
    [InlineData("builder.Services.AddCap(cap => cap.UsePostgreSql(\"Host=db\"));")]
    public Task Other_stores_are_not_reported(string statements) => Test.VerifyAsync(CreateProgram(statements));

    [Fact]
    public Task A_test_harness_is_not_reported() =>
        Test.VerifyAsync(
            CreateProgram(
                "builder.Services.AddMassTransitTestHarness(bus => bus.AddSagaStateMachine<OrderMachine, OrderState>().InMemoryRepository());"
            ),
            Saga
        );
}
