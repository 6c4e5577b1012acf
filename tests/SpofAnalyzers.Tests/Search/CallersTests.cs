using Microsoft.CodeAnalysis;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;
using SpofAnalyzers.Tests.Facts;

namespace SpofAnalyzers.Tests.Search;

/// <summary>Finds the calls of the method that contains <c>Sink.Use</c>.</summary>
public sealed class CallersTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("A.M(); A.M(1); class A { public static void M() => Sink.Use(0); public static void M(int i) { } }", "A.M()")]
    [InlineData("1.M(); A.M(2); static class A { public static void M(this int i) => Sink.Use(0); }", "1.M() A.M(2)")]
    [InlineData("I i = new A(); i.M(); interface I { void M(); } class A : I { public void M() => Sink.Use(0); }", "i.M()")]
    [InlineData("I i = new A(); i.M(); interface I { void M(); } class A : I { void I.M() => Sink.Use(0); }", "i.M()")]
    [InlineData(
        "B b = new A(); b.M(); class B { public virtual void M() { } } class A : B { public override void M() => Sink.Use(0); } class C : B { public override void M() => base.M(); }",
        "b.M()"
    )]
    [InlineData("A a = new(), b = new(); a.P = b.P; class A { public int P { get { Sink.Use(0); return 0; } set { } } }", "b.P")]
    [InlineData("A a = new(), b = new(); a.P = b.P; class A { public int P { get => 0; set => Sink.Use(0); } }", "a.P")]
    [InlineData("new A(); new B(); class A { public A() => Sink.Use(0); } class B { }", "new A()")]
    [InlineData(
        "I<int> a = new A(); I<string> b = null!; a.M(); b.M(); interface I<T> { void M(); } class A : I<int> { public void M() => Sink.Use(0); }",
        "a.M()"
    )]
    public void Known_callers_are_found_by_symbol(string program, string expected)
    {
        var (callers, method) = Compile(program);
        Assert.Equal(expected, string.Join(" ", callers.FindKnownCalls(method, Token).Select(c => c.Syntax)));
    }

    [Theory]
    [InlineData("A.M(); A.M();", "public static void M()", 2)]
    [InlineData("A.M(); _ = nameof(A.M);", "public static void M()", 1)]
    [InlineData("A.M(); Action later = A.M;", "public static void M()", null)]
    [InlineData("_ = 1;", "public static void M()", null)]
    [InlineData("new A().M();", "public virtual void M()", null)]
    public void All_callers_are_known_only_if_no_other_code_can_call(string statements, string signature, int? count)
    {
        var (callers, method) = Compile($"{statements} class A {{ {signature} => Sink.Use(0); }}");
        Assert.Equal(count, callers.FindAllCallsIfComplete(method, Token)?.Count);
    }

    [Fact]
    public void A_framework_may_call_the_implementation_of_its_interface()
    {
        var (callers, method) = Compile("new A().Dispose(); class A : IDisposable { public void Dispose() => Sink.Use(0); }");
        Assert.Null(callers.FindAllCallsIfComplete(method, Token));
    }

    private static (Callers Callers, IMethodSymbol Method) Compile(string program)
    {
        var probe = new FactProbe(program);
        return (Callers.Get(probe.Context), (IMethodSymbol)Assert.Single(probe.Used).GetEnclosingMember()!);
    }
}
