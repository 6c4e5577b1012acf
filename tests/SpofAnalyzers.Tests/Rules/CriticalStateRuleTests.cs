using Microsoft.CodeAnalysis;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests the boundary cases that determine whether state is reported.</summary>
public sealed class CriticalStateRuleTests
{
    private const string Order = "public sealed record Order(Guid Id, string Customer, decimal Total);\n";

    /// <summary>Creates a singleton with the given members that every request can call.</summary>
    private static string CreateSingletonSource(string members, string usings = "", string types = "") =>
        usings
        + "\n"
        + """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Book>();
            builder.Build().Run();

            """
        + Order
        + types
        + "\npublic sealed class Book\n{\n"
        + members
        + "\n}\n";

    private const string Concurrent = "using System.Collections.Concurrent;";

    private static Task Verify(params string[] sources) =>
        new RuleTest { Analyzer = new CriticalStateAnalyzer() }.VerifyAsync(sources);

    private static async Task<DiagnosticSeverity> GetSeverityAsync(params string[] sources) =>
        Assert.Single(await new RuleTest { Analyzer = new CriticalStateAnalyzer() }.RunAsync(sources)).Severity;

    // ---- registration -------------------------------------------------------------------------------------------------------------

    private static string CreateRegistrationProgram(string registration) =>
        $$"""
            using Microsoft.Extensions.DependencyInjection.Extensions;

            var builder = WebApplication.CreateBuilder(args);
            {{registration}}
            builder.Build().Run();

            public sealed record Order(Guid Id, string Customer, decimal Total);

            public interface IBook;

            public sealed class RemoteBook : IBook;

            public sealed class Book : IBook
            {
                private readonly Dictionary<Guid, Order> {|SPOF4001:_orders|} = new();
                public object? ReadOrders() => _orders;

                public static Book Create(IServiceProvider services) => new();

                public void Place(Order order) => _orders[order.Id] = order;
            }
            """;

    private static string RemoveMarkup(string source) => source.Replace("{|SPOF4001:_orders|}", "_orders");

    [Theory]
    [InlineData("builder.Services.AddSingleton<Book>();")]
    [InlineData("builder.Services.AddSingleton<IBook, Book>();")]
    [InlineData("builder.Services.AddSingleton(typeof(Book));")]
    [InlineData("builder.Services.AddSingleton(typeof(IBook), typeof(Book));")]
    [InlineData("builder.Services.AddSingleton(new Book());")]
    [InlineData("builder.Services.AddSingleton<IBook>(new Book());")]
    [InlineData("builder.Services.AddSingleton(_ => new Book());")]
    [InlineData("builder.Services.AddSingleton<IBook>(_ => new Book());")]
    [InlineData("builder.Services.AddSingleton<IBook>(services => { var book = new Book(); return book; });")]
    [InlineData("builder.Services.AddSingleton<IBook>(Book.Create);")]
    [InlineData("builder.Services.AddSingleton<IBook>(services => ActivatorUtilities.CreateInstance<Book>(services));")]
    [InlineData("builder.Services.AddSingleton(typeof(IBook), _ => new Book());")]
    [InlineData("var book = new Book(); builder.Services.AddSingleton<IBook>(book);")]
    [InlineData("builder.Services.TryAddSingleton<Book>();")]
    [InlineData("builder.Services.TryAddSingleton<IBook, Book>();")]
    [InlineData("builder.Services.TryAddSingleton<IBook>(new Book());")]
    [InlineData("builder.Services.AddKeyedSingleton<IBook, Book>(\"main\");")]
    [InlineData("builder.Services.AddKeyedSingleton<IBook>(\"main\", (_, _) => new Book());")]
    [InlineData("builder.Services.TryAddKeyedSingleton<IBook, Book>(\"main\");")]
    [InlineData("builder.Services.Add(ServiceDescriptor.Singleton<IBook, Book>());")]
    [InlineData("builder.Services.TryAddEnumerable(ServiceDescriptor.Singleton<IBook, Book>());")]
    [InlineData("builder.Services.Add(ServiceDescriptor.KeyedSingleton<IBook, Book>(\"main\"));")]
    [InlineData("builder.Services.Add(new ServiceDescriptor(typeof(IBook), typeof(Book), ServiceLifetime.Singleton));")]
    [InlineData("builder.Services.Add(ServiceDescriptor.Describe(typeof(IBook), typeof(Book), ServiceLifetime.Singleton));")]
    [InlineData("if (!builder.Environment.IsDevelopment()) { builder.Services.AddSingleton<IBook, Book>(); }")]
    [InlineData("builder.Services.AddSingleton<Book>().AddSingleton<IBook>(s => s.GetRequiredService<Book>());")]
    public Task Every_form_of_singleton_registration_is_read(string registration) =>
        Verify(CreateRegistrationProgram(registration));

    [Theory]
    [InlineData("builder.Services.AddScoped<IBook, Book>();")]
    [InlineData("builder.Services.AddTransient<Book>();")]
    [InlineData("builder.Services.Add(new ServiceDescriptor(typeof(IBook), typeof(Book), ServiceLifetime.Scoped));")]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.Services.AddSingleton<IBook, Book>(); }")]
    [InlineData("if (!builder.Environment.IsDevelopment()) { } else { builder.Services.AddSingleton<IBook, Book>(); }")]
    [InlineData("if (builder.Configuration.GetValue<bool>(\"UseInMemoryBook\")) builder.Services.AddSingleton<IBook, Book>();")]
    [InlineData("switch (args[0]) { case \"InMemory\": builder.Services.AddSingleton<IBook, Book>(); break; }")]
    [InlineData(
        "if (args.Length == 0) builder.Services.AddSingleton<IBook, Book>(); else builder.Services.AddSingleton<IBook, RemoteBook>();"
    )]
    [InlineData("builder.Services.AddSingleton<IBook, RemoteBook>(); builder.Services.TryAddSingleton<IBook, Book>();")]
    [InlineData("builder.Services.AddSingleton<IBook, RemoteBook>();")]
    public Task A_type_that_is_not_certainly_a_singleton_is_not_reported(string registration) =>
        Verify(RemoveMarkup(CreateRegistrationProgram(registration)));

    [Theory]
    [InlineData(true, "AddSingleton")]
    [InlineData(false, "AddScoped")]
    public Task A_generic_helper_registers_its_type_argument(bool isReported, string method) =>
        new RuleTest { Analyzer = new CriticalStateAnalyzer() }.VerifyAsync(
            isReported,
            CreateRegistrationProgram("builder.Services.Put<Book>();")
                + $$"""static class Setup { public static void Put<T>(this IServiceCollection s) where T : class => s.{{method}}<T>(); }"""
        );

    [Fact]
    public Task Autofac_single_instances_are_singletons() =>
        Verify(
            """
            public sealed record Order(Guid Id, decimal Total);

            public interface IBook;

            public sealed class Book : IBook
            {
                private readonly Dictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;

                public void Place(Order order) => _orders[order.Id] = order;
            }

            public sealed class Other : IBook
            {
                private readonly Dictionary<Guid, Order> _orders = new();
                public object? ReadOrders() => _orders;

                public void Place(Order order) => _orders[order.Id] = order;
            }

            public interface IRegistrationBuilder
            {
                IRegistrationBuilder As<T>();

                IRegistrationBuilder SingleInstance();

                IRegistrationBuilder InstancePerDependency();
            }

            public interface ContainerBuilder
            {
                IRegistrationBuilder RegisterType<T>();
            }

            public static class ShopModule
            {
                public static void Load(ContainerBuilder builder)
                {
                    builder.RegisterType<Book>().As<IBook>().SingleInstance();
                    builder.RegisterType<Other>().As<IBook>().InstancePerDependency();
                }
            }
            """
        );

    [Fact]
    public Task Attributes_of_registration_generators_are_recognized() =>
        Verify(
            """
            public sealed class SingletonAttribute : Attribute;

            public sealed class ServiceAttribute(ServiceLifetime lifetime) : Attribute
            {
                public ServiceLifetime Lifetime { get; } = lifetime;
            }

            public sealed record Order(Guid Id, decimal Total);

            [Singleton]
            public sealed class First
            {
                private readonly Dictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;

                public void Place(Order order) => _orders[order.Id] = order;
            }

            [Service(ServiceLifetime.Singleton)]
            public sealed class Second
            {
                private readonly Dictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;

                public void Place(Order order) => _orders[order.Id] = order;
            }

            [Service(ServiceLifetime.Scoped)]
            public sealed class Third
            {
                private readonly Dictionary<Guid, Order> _orders = new();
                public object? ReadOrders() => _orders;

                public void Place(Order order) => _orders[order.Id] = order;
            }
            """
        );

    // ---- memo or state ------------------------------------------------------------------------------------------------------------

    [Fact]
    public Task GetOrAdd_with_a_factory_is_memoization() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<string, Order> _byCustomer = new();
                public object? ReadByCustomer() => _byCustomer;

                public Order For(string customer) => _byCustomer.GetOrAdd(customer, c => Build(c));

                public void Forget(string customer) => _byCustomer.TryRemove(customer, out _);

                private static Order Build(string customer) => new(Guid.Empty, customer, 0);
                """,
                Concurrent
            )
        );

    [Fact]
    public Task GetOrAdd_followed_by_a_change_of_the_item_is_state() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<string, Session> [|_sessions|] = new();
                public object? ReadSessions() => _sessions;

                public void Touch(string token, Order order)
                {
                    var session = _sessions.GetOrAdd(token, t => new Session(t));
                    session.Last = order;
                }
                """,
                Concurrent,
                """
                public sealed class Session(string token)
                {
                    public string Token { get; } = token;

                    public Order? Last { get; set; }
                }
                """
            )
        );

    [Fact]
    public Task A_method_that_stores_its_argument_mutates_the_item() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<string, Basket> [|_baskets|] = new();
                public object? ReadBaskets() => _baskets;

                public void Add(string user, Order order) => _baskets.GetOrAdd(user, _ => new Basket()).Put(order);

                """,
                Concurrent,
                """
                public sealed class Basket
                {
                    private readonly List<Order> _orders = [];
                    public object? ReadOrders() => _orders;

                    public void Put(Order order) => _orders.Add(order);
                }
                """
            )
        );

    [Fact]
    public Task GetOrAdd_with_the_callers_value_is_an_insertion() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;

                public Order First(Order order) => _orders.GetOrAdd(order.Id, order);
                """,
                Concurrent
            )
        );

    [Fact]
    public Task A_value_computed_from_the_key_alone_is_memoization() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<string, Order> _samples = new();
                public object? ReadSamples() => _samples;

                public Order Sample(string customer)
                {
                    if (!_samples.ContainsKey(customer))
                    {
                        _samples[customer] = new Order(Guid.Empty, customer, 0);
                    }

                    return _samples[customer];
                }
                """
            )
        );

    [Fact]
    public Task A_value_with_content_beyond_the_key_is_state() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<string, Order> [|_last|] = new();
                public object? ReadLast() => _last;

                public Order Remember(string customer, decimal total)
                {
                    if (!_last.ContainsKey(customer))
                    {
                        _last[customer] = new Order(Guid.Empty, customer, total);
                    }

                    return _last[customer];
                }
                """
            )
        );

    [Fact]
    public Task A_key_of_type_Type_is_metadata_and_a_string_key_is_not() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<Type, Order> _byType = new();
                public object? ReadByType() => _byType;
                private readonly ConcurrentDictionary<string, Order> [|_byName|] = new();
                public object? ReadByName() => _byName;

                public void Put(Type type, Order order)
                {
                    _byType[type] = order;
                    _byName[type.Name] = order;
                }
                """,
                Concurrent
            )
        );

    // ---- copies -------------------------------------------------------------------------------------------------------------------

    private const string Repository = """
        public interface IOrderRepository
        {
            Task<Order> GetAsync(Guid id);

            Task<List<Order>> ListAsync();

            Task AddAsync(Order order);
        }

        public interface IOrderEvents
        {
            Task PublishAsync(Order order);
        }

        public interface IMailSender
        {
            Task SendAsync(string to, Order order);
        }
        """;

    [Fact]
    public Task Reads_from_a_repository_are_copies() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentDictionary<Guid, Order> _orders = new();
                public object? ReadOrders() => _orders;
                private readonly IOrderRepository _repository;

                public Book(IOrderRepository repository) => _repository = repository;

                public async Task WarmAsync(Guid id)
                {
                    var order = await _repository.GetAsync(id);
                    _orders[order.Id] = order;
                }

                public async Task RefreshAsync()
                {
                    foreach (var order in await _repository.ListAsync())
                    {
                        _orders[order.Id] = order;
                    }
                }

                public void Forget(Guid id) => _orders.TryRemove(id, out _);
                """,
                Concurrent,
                Repository
            )
        );

    [Fact]
    public Task A_list_that_is_cleared_and_filled_again_is_a_copy() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly List<Order> _orders = new();
                public object? ReadOrders() => _orders;
                private List<Order> _swapped = new();
                public object? ReadSwapped() => _swapped;
                private readonly IOrderRepository _repository;

                public Book(IOrderRepository repository) => _repository = repository;

                public int Count => _orders.Count + _swapped.Count;

                public async Task RefreshAsync()
                {
                    var orders = await _repository.ListAsync();
                    _orders.Clear();
                    _orders.AddRange(orders);
                    _swapped = orders;
                }
                """,
                "",
                Repository
            )
        );

    [Fact]
    public Task Reads_through_a_service_are_copies_and_methods_of_a_message_are_not() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<Guid, Order> _known = new();
                public object? ReadKnown() => _known;
                private readonly Dictionary<Guid, Order> [|_received|] = new();
                public object? ReadReceived() => _received;

                public void Refresh(Catalog catalog, string customer)
                {
                    foreach (var order in catalog.GetOrders(customer))
                    {
                        _known[order.Id] = order;
                    }
                }

                public void Receive(Delivery delivery)
                {
                    foreach (var order in delivery.GetOrders())
                    {
                        _received[order.Id] = order;
                    }
                }
                """,
                "",
                """
                public interface ICatalogClient
                {
                    IEnumerable<Order> Query(string customer);
                }

                public sealed class Catalog(ICatalogClient client)
                {
                    public IEnumerable<Order> GetOrders(string customer) => client.Query(customer);
                }

                public sealed record Delivery(List<Order> Orders)
                {
                    public IEnumerable<Order> GetOrders() => Orders;
                }
                """
            )
        );

    [Fact]
    public Task Values_that_only_filter_a_store_query_are_not_part_of_the_items() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<Guid, Order> _orders = new();
                public object? ReadOrders() => _orders;

                public void Refresh(Shop shop, string customer)
                {
                    foreach (var order in shop.Orders.Where(o => o.Customer == customer))
                    {
                        _orders[order.Id] = order;
                    }
                }
                """,
                "using Microsoft.EntityFrameworkCore;",
                """
                public sealed class Shop : DbContext
                {
                    public DbSet<Order> Orders => Set<Order>();
                }
                """
            )
        );

    // ---- start-up or run time -----------------------------------------------------------------------------------------------------

    [Fact]
    public Task Filling_at_startup_is_not_a_runtime_insertion() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<Guid, Order> _orders = new();
                public object? ReadOrders() => _orders;

                public Book(IConfiguration configuration)
                {
                    foreach (var section in configuration.GetChildren())
                    {
                        Load(new Order(Guid.NewGuid(), section.Key, 0));
                    }
                }

                private void Load(Order order) => _orders[order.Id] = order;
                """
            )
        );

    [Fact]
    public Task Filling_at_startup_and_later_is_a_runtime_insertion() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;

                public Book(IConfiguration configuration) => Put(new Order(Guid.NewGuid(), configuration["Customer"]!, 0));

                public void Place(Order order) => Put(order);

                private void Put(Order order) => _orders[order.Id] = order;
                """
            )
        );

    [Fact]
    public Task A_hosted_service_that_preloads_in_StartAsync_fills_at_start() =>
        Verify(
            """
            var builder = Host.CreateApplicationBuilder(args);
            builder.Services.AddHostedService<Preload>();
            builder.Build().Run();

            public sealed record Order(Guid Id, decimal Total);

            public interface IFeed
            {
                IEnumerable<Order> Orders { get; }
            }

            public sealed class Preload(IFeed feed) : IHostedService
            {
                private readonly Dictionary<Guid, Order> _orders = [];
                public object? ReadOrders() => _orders;

                public Task StartAsync(CancellationToken cancellationToken)
                {
                    Fill(feed.Orders);
                    return Task.CompletedTask;
                }

                public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

                private void Fill(IEnumerable<Order> orders)
                {
                    foreach (var order in orders)
                    {
                        _orders.Add(order.Id, order);
                    }
                }
            }
            """
        );

    [Fact]
    public Task Top_level_code_runs_at_startup_and_its_handlers_do_not() =>
        Verify(
            """
            var app = WebApplication.CreateBuilder(args).Build();
            foreach (var name in args)
            {
                Known.AtStart.Add(new Tenant(name));
            }

            app.MapPost("/tenants", Create);
            app.Run();

            static IResult Create(Tenant tenant)
            {
                Known.Later.Add(tenant);
                return Results.Ok();
            }

            public sealed record Tenant(string Name);

            internal static class Known
            {
                internal static readonly List<Tenant> AtStart = [];
                public static object? ReadAtStart() => AtStart;
                internal static readonly List<Tenant> [|Later|] = [];
                public static object? ReadLater() => Later;
            }
            """
        );

    [Fact]
    public Task Development_only_handlers_are_not_runtime_code() =>
        Verify(
            """
            var app = WebApplication.CreateBuilder(args).Build();
            if (app.Environment.IsDevelopment())
            {
                app.MapPost("/debug/tenants", (Tenant tenant) => Known.Tenants.Add(tenant));
            }

            app.Run();

            public sealed record Tenant(string Name);

            internal static class Known
            {
                internal static readonly List<Tenant> Tenants = [];
                public static object? ReadTenants() => Tenants;
            }
            """
        );

    [Fact]
    public Task Options_that_are_set_by_a_fluent_method_are_configuration() =>
        Verify(
            """
            public sealed record Endpoint(string Path, string Policy);

            public sealed class EndpointPolicies
            {
                private readonly Dictionary<string, Endpoint> _byPath = new();
                public object? ReadByPath() => _byPath;

                public EndpointPolicies Allow(Endpoint endpoint)
                {
                    _byPath[endpoint.Path] = endpoint;
                    return this;
                }

                public Endpoint? Find(string path) => _byPath.GetValueOrDefault(path);
            }

            public static class Registration
            {
                public static void AddPolicies(IServiceCollection services) => services.AddSingleton(new EndpointPolicies());
            }
            """
        );

    // ---- pools --------------------------------------------------------------------------------------------------------------------

    [Fact]
    public Task A_pool_that_creates_missing_items_is_not_reported() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly ConcurrentBag<Page> _pages = new();

                public Page Take() => _pages.TryTake(out var page) ? page : new Page();

                public void Return(Page page) => _pages.Add(page);
                """,
                Concurrent,
                "public sealed class Page { public List<string> Lines { get; } = []; }"
            )
        );

    [Fact]
    public Task Changed_configuration_and_files_are_loaded_again_after_a_restart() =>
        Verify(
            CreateSingletonSource(
                """
                private readonly Dictionary<string, Rule> _rules = new();
                public object? ReadRules() => _rules;
                private readonly Dictionary<string, Rule> _files = new();
                public object? ReadFiles() => _files;

                public void Watch(IOptionsMonitor<RuleOptions> options, FileSystemWatcher watcher)
                {
                    options.OnChange(changed =>
                    {
                        foreach (var rule in changed.Rules)
                        {
                            _rules[rule.Name] = rule;
                        }
                    });
                    watcher.Changed += (_, e) => _files[e.Name!] = LoadRule(e.FullPath);
                }

                private static Rule LoadRule(string path) => new(File.ReadAllText(path));
                """,
                "using Microsoft.Extensions.Options;",
                """
                public sealed record Rule(string Name);

                public sealed class RuleOptions
                {
                    public List<Rule> Rules { get; set; } = [];
                }
                """
            )
        );

    [Fact]
    public async Task A_registry_that_only_other_projects_fill_is_info() =>
        Assert.Equal(
            DiagnosticSeverity.Info,
            await GetSeverityAsync(
                """
                public sealed record Handler(string Message, string Queue);

                public static class Handlers
                {
                    private static readonly Dictionary<string, Handler> ByMessage = new();
                    public static object? ReadByMessage() => ByMessage;

                    public static void Register(Handler handler) => ByMessage[handler.Message] = handler;

                    public static void Remove(string message) => ByMessage.Remove(message);
                }
                """
            )
        );

    // ---- shapes of code -----------------------------------------------------------------------------------------------------------

    [Fact]
    public Task Partial_types_in_two_files_are_analyzed_together() =>
        Verify(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<Book>();
            builder.Build().Run();

            public sealed partial class Book
            {
                private readonly Dictionary<Guid, Order> [|_orders|] = new();
                public object? ReadOrders() => _orders;
            }
            """,
            """
            public sealed record Order(Guid Id, decimal Total);

            public sealed partial class Book
            {
                public void Place(Order order) => _orders[order.Id] = order;

                public void Close(Guid id) => _orders.Remove(id);
            }
            """
        );

    [Fact]
    public Task State_in_nested_types_and_records_is_analyzed() =>
        Verify(
            """
            public sealed record Order(Guid Id, decimal Total);

            public sealed class Desk
            {
                private static readonly Dictionary<Guid, Order> [|Shared|] = new();
                public static object? ReadShared() => Shared;

                public sealed class Counter
                {
                    public void Place(Order order) => Shared[order.Id] = order;
                }

                private sealed record Drawer(string Name)
                {
                    public static readonly List<Order> [|Orders|] = [];
                    public static object? ReadOrders() => Orders;

                    public void Put(Order order) => Orders.Add(order);
                }
            }
            """
        );

    [Fact]
    public Task Stores_are_followed_through_generic_base_types() =>
        Verify(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<OrderStore>();
            builder.Services.AddSingleton<NameStore>();
            builder.Services.AddSingleton(typeof(IStore<>), typeof(OpenStore<>));
            builder.Services.AddSingleton<ClosedStore<Order>>();
            builder.Build().MapPut("/", (Order order, OrderStore first, ClosedStore<Order> second) => { first.Put(order.Id, order); second.Put(order.Id, order); });

            public sealed record Order(Guid Id, decimal Total);

            public interface IStore<T>;

            public abstract class Store<T>
            {
                protected Dictionary<Guid, T> [|Items|] { get; } = new();
                public object? ReadItems() => Items;

                public void Put(Guid id, T item) => Items[id] = item;
            }

            public sealed class OrderStore : Store<Order>;

            public sealed class NameStore : Store<string>;

            public sealed class OpenStore<T> : IStore<T>
            {
                private readonly Dictionary<Guid, T> _items = new();
                public object? ReadItems() => _items;

                public void Put(Guid id, T item) => _items[id] = item;
            }

            public sealed class ClosedStore<T> : IStore<T>
            {
                private readonly Dictionary<Guid, T> [|_items|] = new();
                public object? ReadItems() => _items;

                public void Put(Guid id, T item) => _items[id] = item;
            }
            """
        );

    [Fact]
    public Task Aliases_collection_expressions_and_primary_constructors_are_read() =>
        Verify(
            """
            using Orders = System.Collections.Generic.Dictionary<System.Guid, Order>;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton(new Book(new(), TimeProvider.System));
            builder.Build().Run();

            public sealed record Order(Guid Id, DateTimeOffset At);

            public sealed class Book(Orders orders, TimeProvider clock)
            {
                private readonly Orders [|_orders|] = orders;
                public object? ReadOrders() => _orders;
                private readonly List<Order> _all = [];
                public object? ReadAll() => _all;

                public void Place(Guid id, Order template)
                {
                    var order = template with { At = clock.GetUtcNow() };
                    _orders[id] = order;
                    _all.AddRange([order]);
                }
            }
            """
        );

    [Fact]
    public Task Locks_null_checks_and_conditional_access_do_not_hide_a_use() =>
        Verify(
            CreateSingletonSource(
                """
                private Dictionary<Guid, Order>? [|_orders|];
                public object? ReadOrders() => _orders;

                public void Open() => _orders = new();

                public void Place(Order order)
                {
                    lock (this)
                    {
                        _orders?.Add(order.Id, order);
                    }
                }
                """
            )
        );

    [Fact]
    public Task Insertions_into_a_lazily_created_collection_are_detected() =>
        Verify(
            CreateSingletonSource(
                """
                private List<Order>? [|_orders|];
                public object? ReadOrders() => _orders;

                public void Place(Order order) => (_orders ??= []).Add(order);
                """
            )
        );

    [Fact]
    public Task Public_members_are_followed_into_other_types() =>
        Verify(
            """
            public static class Board
            {
                public static readonly Dictionary<Guid, Order> [|Orders|] = new();
                public static object? ReadOrders() => Orders;
                public static readonly Dictionary<Guid, Order> Untouched = new();
                public static object? ReadUntouched() => Untouched;
            }
            """,
            """
            public sealed record Order(Guid Id, decimal Total);

            public sealed class Desk
            {
                public void Place(Order order) => Board.Orders[order.Id] = order;

                public Order? Find(Guid id) => Board.Untouched.GetValueOrDefault(id);
            }
            """
        );

    // ---- exempt code --------------------------------------------------------------------------------------------------------------

    [Fact]
    public Task Generated_files_are_skipped() =>
        Verify(
            """
            // <auto-generated/>
            #nullable enable
            public sealed record Order(Guid Id, decimal Total);

            public static class Board
            {
                private static readonly Dictionary<Guid, Order> Orders = new();
                public static object? ReadOrders() => Orders;

                public static void Place(Order order) => Orders[order.Id] = order;
            }
            """
        );

    [Fact]
    public Task A_program_without_a_host_container_or_web_server_is_not_reported() =>
        new RuleTest { Analyzer = new CriticalStateAnalyzer(), References = ReferenceBag.FrameworkOnly }.VerifyAsync(
            """
            using System;
            using System.Collections.Generic;

            public sealed record Order(Guid Id, decimal Total);

            public static class Board
            {
                private static readonly Dictionary<Guid, Order> Orders = new();
                public static object? ReadOrders() => Orders;

                public static void Place(Order order) => Orders[order.Id] = order;

                public static void Close(Guid id) => Orders.Remove(id);
            }
            """
        );

    private static readonly string Board = CreateSingletonSource(
        """
        private readonly List<Order> {|SPOF4001:_orders|} = new();
        public object? ReadOrders() => _orders;

        public void Place(Order order) => _orders.Add(order);
        """
    );

    [Theory]
    [InlineData("SPOF4001.types_ignored = Book")]
    [InlineData("SPOF4001.types_ignored = Cart, Order")]
    [InlineData("SPOF4001.types_ignored = Shop.Order")]
    [InlineData("spof.application_kind = client")]
    [InlineData("build_property.IsTestProject = true")]
    public Task Options_can_suppress_the_diagnostic(string option) =>
        new RuleTest { Analyzer = new CriticalStateAnalyzer(), Options = [option] }.VerifyAsync(RemoveMarkup(Board));

    [Fact]
    public async Task A_critical_type_is_reported_even_if_nothing_reads_it()
    {
        var source = Board.Replace("=> _orders;", "=> null;");
        await Verify(RemoveMarkup(source));
        await new RuleTest { Analyzer = new CriticalStateAnalyzer(), Options = ["SPOF4001.types_critical = Order"] }.VerifyAsync(
            source
        );
    }

    [Theory]
    [InlineData("Shop.Tests")]
    [InlineData("Shop.Benchmarks")]
    public async Task Test_and_benchmark_projects_are_exempt(string assembly) =>
        Assert.Empty(await new RuleTest { Analyzer = new CriticalStateAnalyzer(), AssemblyName = assembly }.RunAsync(Board));

    // ---- the message --------------------------------------------------------------------------------------------------------------

    [Fact]
    public async Task The_message_names_the_collection_and_both_locations()
    {
        var found = Assert.Single(
            await new RuleTest { Analyzer = new CriticalStateAnalyzer() }.RunAsync(
                CreateSingletonSource(
                    """
                    private readonly Dictionary<Guid, Order> _orders = new();
                    public object? ReadOrders() => _orders;

                    public void Place(Order order) => _orders[order.Id] = order;

                    public void Close(Guid id) => _orders.Remove(id);
                    """
                )
            )
        );
        Assert.Equal(
            "'Book._orders' is kept in memory, so each restart loses what Book.Place stored. Use a shared store.",
            found.GetMessage()
        );
        Assert.Equal(2, found.AdditionalLocations.Count);
        Assert.Equal("map", found.Properties["stateShape"]);
    }

    [Fact]
    public async Task A_suppressed_member_is_not_reported() =>
        Assert.Empty(
            await new RuleTest { Analyzer = new CriticalStateAnalyzer() }.RunAsync(
                CreateSingletonSource(
                    """
                    [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "SPOF4001", Justification = "Orders are read again from the market at start.")]
                    private readonly Dictionary<Guid, Order> _orders = new();
                    public object? ReadOrders() => _orders;

                    public void Place(Order order) => _orders[order.Id] = order;
                    """
                )
            )
        );

    // ---- metrics
    // ------------------------------------------------------------------------------------------------------------------

    private static string CreateCounterSource(string type, string more, string mark) =>
        $$"""
            using System.Collections.Concurrent;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<{{type}}>();
            var app = builder.Build();
            app.MapPost("/hit/{page}", (string page, {{type}} counts) => counts.Hit(page));
            app.Run();

            public sealed class {{type}}
            {
                private readonly ConcurrentDictionary<string, int> {{mark}} = new();

                public void Hit(string page) => _counts.AddOrUpdate(page, 1, (_, n) => n + 1);

                public KeyValuePair<string, int>[] Snapshot() => _counts.ToArray();
            {{more}}
            }
            """;

    [Fact]
    public Task Metrics_that_are_only_displayed_are_not_state() => Verify(CreateCounterSource("PageStatistics", "", "_counts"));

    [Fact]
    public Task Metrics_that_affect_decisions_are_state() =>
        Verify(
            CreateCounterSource(
                "PageStatistics",
                "    public bool IsBusy(string page) => _counts.TryGetValue(page, out var n) && n > 100;",
                "[|_counts|]"
            )
        );
}
