using Microsoft.CodeAnalysis;
using Spof.Code.Tests.Harness;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>No construct of C# hides a remote call.</summary>
public sealed class LanguageCoverageTests
{
    /// <summary>The kinds that the interpreter evaluates, by themselves or as a part of their parent.</summary>
    private const string Evaluated = """
        None Invalid FlowCapture FlowCaptureReference FlowAnonymousFunction IsNull CaughtException ExpressionStatement YieldReturn
        LocalReference ParameterReference InstanceReference FieldReference PropertyReference EventReference MethodReference
        ArrayElementReference ImplicitIndexerReference Invocation FunctionPointerInvocation AddressOf ObjectCreation
        TypeParameterObjectCreation AnonymousObjectCreation DelegateCreation Tuple CollectionExpression Spread Conversion Await
        SimpleAssignment CompoundAssignment DeconstructionAssignment EventAssignment Increment Decrement Unary UnaryOperator Binary
        BinaryOperator TupleBinary TupleBinaryOperator IsType IsPattern ConstantPattern DeclarationPattern DiscardPattern
        RecursivePattern PropertySubpattern RelationalPattern NegatedPattern BinaryPattern TypePattern ListPattern SlicePattern
        InterpolatedString InterpolatedStringText Interpolation TypeOf DefaultValue TranslatedQuery Parenthesized
        DynamicInvocation DynamicMemberReference DynamicIndexerAccess DynamicObjectCreation
        """;

    /// <summary>The kinds that Roslyn replaces with blocks, branches and calls in a control-flow graph.</summary>
    private const string Lowered = """
        Block Empty Labeled Branch Return YieldBreak Throw Loop Switch SwitchCase CaseClause SwitchExpression SwitchExpressionArm
        Try CatchClause Lock Using UsingDeclaration Conditional Coalesce CoalesceAssignment ConditionalAccess
        ConditionalAccessInstance AnonymousFunction LocalFunction With ObjectOrCollectionInitializer MemberInitializer
        CollectionElementInitializer VariableDeclarationGroup VariableDeclaration VariableDeclarator VariableInitializer
        FieldInitializer PropertyInitializer ParameterInitializer MethodBody MethodBodyOperation ConstructorBody
        ConstructorBodyOperation InterpolatedStringHandlerCreation InterpolatedStringAddition InterpolatedStringAppendLiteral
        InterpolatedStringAppendFormatted InterpolatedStringAppendInvalid
        """;

    /// <summary>The kinds that the interpreter does not reach in C# 15. It would report them as unknown.</summary>
    private const string Unknown =
        "Attribute End Stop RaiseEvent ReDim ReDimClause StaticLocalInitializationSemaphore CollectionExpressionElementsPlaceholder";

    private const string Remote = """
        static class Remote
        {
            public static int Call() => new HttpClient().GetStringAsync("https://api.stripe.com").Result.Length;
        }
        """;

    [Fact]
    public void Every_kind_of_operation_is_classified() =>
        Assert.Empty(
            Enum.GetNames<OperationKind>()
                .Where(name => !OperationKinds.MakesNoCall(Enum.Parse<OperationKind>(name)))
                .Except($"{Evaluated} {Lowered} {Unknown}".Split())
        );

    /// <summary>A union is neither a new kind of operation nor one of type, so those lists alone do not show such a feature.</summary>
    [Fact]
    public void Every_kind_of_conversion_and_type_is_classified()
    {
        const string Conversions = """
            IsIdentity IsImplicit IsExplicit IsNumeric IsNullable IsReference IsUserDefined IsUnion IsStackAlloc IsEnumeration IsThrow
            IsObjectCreation IsCollectionExpression IsSwitchExpression IsConditionalExpression IsInterpolatedString
            IsInterpolatedStringHandler IsInlineArray IsTupleLiteralConversion IsTupleConversion IsSpan IsBoxing IsUnboxing
            IsNullLiteral IsDefaultLiteral IsDynamic IsConstantExpression IsAnonymousFunction IsMethodGroup IsPointer IsIntPtr
            """;
        const string Types = """
            IsReferenceType IsValueType IsAnonymousType IsTupleType IsNativeIntegerType IsRefLikeType IsUnmanagedType IsReadOnly
            IsRecord IsUnion IsClosed IsExtension Unknown Array Class Delegate Dynamic Enum Error Interface Module Pointer Struct
            Structure TypeParameter Submission FunctionPointer Extension
            """;
        var names = typeof(Microsoft.CodeAnalysis.CSharp.Conversion)
            .GetProperties()
            .Concat(typeof(ITypeSymbol).GetProperties())
            .Select(property => property.Name)
            .Where(name => name.StartsWith("Is", StringComparison.Ordinal));

        Assert.Empty(names.Concat(Enum.GetNames<TypeKind>()).Except($"{Conversions} {Types}".Split()));
    }

    [Theory]
    [InlineData("var (a, b) = new T();", "class T { public void Deconstruct(out int a, out int b) => a = b = CALL; }")]
    [InlineData("_ = new T() is (1, 2);", "class T { public void Deconstruct(out int a, out int b) => a = b = CALL; }")]
    [InlineData("_ = new T() is [1];", "class T { public int Count => 1; public int this[int i] => CALL; }")]
    [InlineData("_ = new T()[^1];", "class T { public int Count => CALL; public int this[int i] => 1; }")]
    [InlineData("_ = new T()[1..];", "class T { public int Count => 1; public int Slice(int i, int n) => CALL; }")]
    [InlineData("await new T();", "class T { public TaskAwaiter GetAwaiter() => Task.Delay(CALL).GetAwaiter(); }")]
    [InlineData(
        "await 1;",
        "static class E { public static TaskAwaiter GetAwaiter(this int i) => Task.Delay(CALL).GetAwaiter(); }"
    )]
    [InlineData(
        "await new ConfiguredTaskAwaitable();",
        "class ConfiguredTaskAwaitable { public TaskAwaiter GetAwaiter() => Task.Delay(CALL).GetAwaiter(); }"
    )]
    [InlineData(
        "_ = new T() - 1;",
        "class T; static class E { extension(T) { public static int operator -(T t, int i) => CALL; } }"
    )]
    [InlineData(
        "Func<int> f = CreateT().M; static T CreateT() => Remote.Call() > 0 ? new() : null;",
        "class T; static class E { public static int M(this T t) => 1; }"
    )]
    [InlineData("var t = new T(); t++;", "class T { public static T operator ++(T t) => CALL > 0 ? t : t; }")]
    [InlineData("_ = new T() == new T();", "class T { public static bool operator ==(T a, T b) => CALL > 0; }")]
    [InlineData("_ = (new T(), 1) == (new T(), 1);", "class T { public static bool operator ==(T a, T b) => CALL > 0; }")]
    [InlineData("dynamic t = new T(); _ = -t;", "class T { public static int operator -(T t) => CALL; }")]
    [InlineData("new T().E += () => { };", "class T { public event Action E { add => CALL; remove { } } }")]
    [InlineData("T t = [1];", "class T : List<int> { public new void Add(int i) => CALL; }")]
    [InlineData("_ = new T() with { };", "record T { public T() { } protected T(T other) => CALL; }")]
    [InlineData("new T().ToString();", "record T { public int P => CALL; }")]
    [InlineData("new T();", "class T { int _unread = CALL; }")]
    [InlineData("new T();", "class T { static T() => CALL; }")]
    [InlineData("List<int> all = [with(capacity: T.M()), 1];", "class T { public static int M() => CALL; }")]
    [InlineData(
        "HashSet<T> all = [with(T.M())];",
        "class T { public static IEqualityComparer<T> M() { _ = CALL; return null; } }"
    )]
    [InlineData("U u = new T(); if (u is T t) t.M();", "union U(T, string); class T { public int M() => CALL; }")]
    [InlineData("U u = \"a\"; u.M();", "union U(string, int) { public int M() => CALL; }")]
    [InlineData("U u = new T(); u.M();", "union U(T, int) { public int M() => CALL; } class T;")]
    [InlineData("U? u = 1; u?.M();", "union U(string, int) { public int M() => CALL; }")]
    [InlineData("_ = new U(\"a\") is string ? T.M() : 0;", "union U(string, int); class T { public static int M() => CALL; }")]
    [InlineData("_ = new U(new T()) switch { T t => t.M(), int => 0 };", "union U(T, int); class T { public int M() => CALL; }")]
    [InlineData("if ((new U(1), 1) is (1, 1)) T.M();", "union U(string, int); class T { public static int M() => CALL; }")]
    [InlineData(
        "if (new U(1) is int) new U(2).M();",
        "[Union] class U { public U(int i) => Value = i; public object Value { get; } public int M() => CALL; }"
    )]
    [InlineData("U u = 1;", "[Union] class U { public U(int i) => Value = CALL; public object Value { get; } }")]
    [InlineData("_ = 1[0];", "static class T { extension(int n) { public int this[int i] => CALL; } }")]
    [InlineData("a: for (;;) { for (;;) { break a; } } T.M();", "class T { public static int M() => CALL; }")]
    [InlineData("_ = new Lazy<T>().Value;", "class T { public T() => CALL; }")]
    [InlineData("new List<T>().Sort();", "class T : IComparable<T> { public int CompareTo(T o) => CALL; }")]
    [InlineData("new HashSet<T>().Add(new T());", "class T { public override int GetHashCode() => CALL; }")]
    [InlineData("new StreamReader(new T()).Peek();", "class T : MemoryStream { public override int ReadByte() => CALL; }")]
    [InlineData("Action a = null; Action b = () => a(); a = T.M; b();", "class T { public static void M() => CALL; }")]
    public async Task An_implicit_call_is_a_dependency_only_of_the_route_that_makes_it(string statements, string type)
    {
        var routes = $$"""app.MapGet("/with", async () => { {{statements}} }); app.MapGet("/without", () => 1);""";

        var project = await SampleWebApp.ReadAsync(
            "",
            routes,
            Remote + type.Replace("CALL", "Remote.Call()"),
            ("Usings.cs", "global using System.Runtime.CompilerServices;")
        );

        Assert.NotEmpty(project.Entries.Single(entry => entry.Name == "GET /with").Needs);
        Assert.Empty(project.Entries.Single(entry => entry.Name == "GET /without").Needs);
    }

    [Theory]
    [InlineData("string.Join<int>(',', (System.Collections.Immutable.ImmutableArray<int>)[1, 2])")]
    [InlineData("new Func<System.Collections.Immutable.ImmutableArray<int>, int>(all => all.Length)([1, 2])")]
    [InlineData("new Func<List<int>, int>(all => all.Count)([with(capacity: 4), 1])")]
    public async Task A_collection_expression_without_a_remote_call_leaves_nothing_unknown(string expression)
    {
        var project = await SampleWebApp.ReadAsync("", $"""app.MapGet("/", () => {expression});""", "");

        Assert.Empty(project.Entries.SelectMany(entry => entry.Unknowns));
    }

    [Fact]
    public async Task A_function_pointer_requires_the_dependencies_of_its_target_only_when_it_is_called()
    {
        const string Pointers = """
            static unsafe class Pointers
            {
                public static int Call()
                {
                    delegate*<int> target = &Remote.Call;
                    return target();
                }

                public static bool Compare()
                {
                    delegate*<int> target = &Remote.Call;
                    return target != null;
                }
            }
            """;

        var dependencies = await SampleWebApp.DescribeDependenciesAsync(
            "",
            """app.MapGet("/call", Pointers.Call); app.MapGet("/compare", Pointers.Compare);""",
            Remote + Pointers
        );

        Assert.Equal("GET /call: api.stripe.com\nGET /compare:\nstart-up:", dependencies);
    }

    [Theory]
    [InlineData("Func<Task<string>> load = \"https://api.stripe.com\".Load; return load();")]
    [InlineData("var url = \"https://api.stripe.com\"; Func<Task<string>> load = url.Load; return load();")]
    [InlineData("Func<string, Task<string>> load = Urls.Load; return load(\"https://api.stripe.com\");")]
    [InlineData("Func<string, Task<string>> load = new HttpClient().Load; return load(\"https://api.stripe.com\");")]
    public async Task A_delegate_of_an_extension_method_keeps_its_receiver_and_arguments(string statements)
    {
        const string Extensions = """
            static class Urls
            {
                public static Task<string> Load(this string url) => new HttpClient().GetStringAsync(url);

                public static Task<string> Load(this HttpClient client, string url) => client.GetStringAsync(url);
            }
            """;

        var project = await SampleWebApp.ReadAsync("", $$"""app.MapGet("/", () => { {{statements}} });""", Extensions);

        var need = Assert.Single(project.Entries.Single(entry => entry.Name == "GET /").Needs);
        var dependency = project.Dependencies.Single(candidate => candidate.Id == need.Dependency);
        Assert.Equal("api.stripe.com", Assert.Single(dependency.Address.Endpoints).Host);
    }

    [Theory]
    [InlineData("new T { Size = Remote.Call() }", true)]
    [InlineData("new List<int> { Remote.Call() }", true)]
    [InlineData("new Lazy<int>(() => Remote.Call())", true)]
    [InlineData("(args.Length > 0 ? new T() : null)", true)]
    [InlineData("new T()", false)]
    public async Task A_receiver_of_an_extension_method_group_that_cannot_be_evaluated_is_unknown(string receiver, bool isUnknown)
    {
        const string Types = "class T { public int Size; } static class E { public static int M(this object o) => 1; }";
        var route = $$"""app.MapGet("/", () => { Func<int> f = {{receiver}}.M; return f(); });""";

        var project = await SampleWebApp.ReadAsync("", route, Remote + Types);

        Assert.Equal(isUnknown, !project.Entries.Single(entry => entry.Name == "GET /").Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("Run()", "public partial int Run(); public partial int Run() => Remote.Call();", true)]
    [InlineData("Size", "public partial int Size { get; } public partial int Size => Remote.Call();", true)]
    [InlineData("Run()", "public int Run() { Hook(); return 1; } partial void Hook();", false)]
    public async Task A_partial_member_of_a_library_with_other_references_is_followed(string use, string members, bool isRemote)
    {
        const string Properties =
            "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";
        using var repository = new Repository()
            .AddFile("Lib/Lib.csproj", $"""<Project Sdk="Microsoft.NET.Sdk">{Properties}</Project>""")
            .AddFile("Lib/Job.cs", $"public partial class Job {{ {members} }} {Remote}")
            .AddFile(
                "Web/Web.csproj",
                $"""<Project Sdk="Microsoft.NET.Sdk.Web">{Properties}<ItemGroup><ProjectReference Include="../Lib/Lib.csproj" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Web/Program.cs",
                $"""var app = WebApplication.Create(); app.MapGet("/", () => new Job().{use}); app.Run();"""
            );

        var web = (await repository.ReadAsync()).Projects.Single(project => project.AssemblyName == "Web");

        Assert.Equal(isRemote, !web.Entries.Single(entry => entry.Name == "GET /").Needs.IsEmpty);
    }
}
