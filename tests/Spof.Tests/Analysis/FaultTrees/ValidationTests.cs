using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Tests.FaultTrees;

public sealed class ValidationTests
{
    [Fact]
    public void A_cycle_is_rejected_with_its_gates()
    {
        var problem = GetRejectionMessage(
            ("top", CreateReference("a")),
            ("a", GateFormula.CreateOr(CreateReference("b"), CreateReference("x"))),
            ("b", GateFormula.CreateAnd(CreateReference("c"), CreateReference("x"))),
            ("c", CreateReference("a"))
        );
        Assert.Equal("gates form a cycle: a → b → c → a", problem);
    }

    [Fact]
    public void An_undefined_name_is_rejected()
    {
        var model = new FaultTreeModel(
            "m",
            [new GateDefinition("top", GateFormula.CreateOr(CreateReference("gone"), CreateReference("gone")))],
            [],
            []
        );
        Assert.Equal(
            "gate 'top' uses 'gone', which is not defined",
            Assert.Throws<FaultTreeException>(() => FaultTreeCompiler.Compile(model)).Message
        );
    }

    [Fact]
    public void A_duplicate_name_is_rejected_even_if_the_kinds_differ()
    {
        var model = new FaultTreeModel(
            "m",
            [new GateDefinition("a", CreateReference("b")), new GateDefinition("b", CreateReference("c"))],
            [new BasicEventDefinition("c"), new BasicEventDefinition("b")],
            []
        );
        Assert.Equal("'b' is defined twice", Assert.Throws<FaultTreeException>(() => FaultTreeCompiler.Compile(model)).Message);
    }

    [Fact]
    public void The_top_event_must_be_specified_if_there_are_several()
    {
        (string, GateFormula)[] gates = [("one", CreateReference("x")), ("two", CreateReference("y"))];
        Assert.Equal("several gates are used by no other one: 'one', 'two'; name the top event", GetRejectionMessage(gates));
        Assert.Equal("y", FaultTreeCompiler.Compile(FaultTreeTestHelpers.CreateModel(null, gates), "two").Events.Single().Name);
        Assert.Equal(
            "there is no gate 'x'",
            Assert
                .Throws<FaultTreeException>(() => FaultTreeCompiler.Compile(FaultTreeTestHelpers.CreateModel(null, gates), "x"))
                .Message
        );
    }

    [Fact]
    public void A_remaining_negation_is_rejected_with_its_gate_and_event() =>
        Assert.Equal(
            "gate 'inner' is not coherent: it needs 'y' not to happen; minimal cut sets need a tree without negation",
            GetRejectionMessage(
                ("top", GateFormula.CreateOr(CreateReference("inner"), CreateReference("x"))),
                ("inner", GateFormula.CreateAnd(CreateReference("x"), GateFormula.CreateNot(CreateReference("y"))))
            )
        );

    [Fact]
    public void An_exclusive_or_is_rejected_unless_an_operand_is_constant()
    {
        static GateFormula Xor(params GateFormula[] arguments) => new OperationFormula(FormulaOperator.Xor, [.. arguments]);
        Assert.Equal(
            "gate 'top' is not coherent: 'top' holds an exclusive or; minimal cut sets need a tree without negation",
            GetRejectionMessage(("top", Xor(CreateReference("x"), CreateReference("y"))))
        );
        var tree = FaultTreeCompiler.Compile(
            FaultTreeTestHelpers.CreateModel(null, ("top", Xor(CreateReference("x"), new ConstantFormula(false))))
        );
        Assert.Equal("x", tree.Events.Single().Name);
    }

    [Fact]
    public void Negations_that_cancel_out_are_accepted()
    {
        // not (not a and not b), not (at least 2 of (not a, not b, not c))
        var either = GateFormula.CreateNot(
            GateFormula.CreateAnd(GateFormula.CreateNot(CreateReference("a")), GateFormula.CreateNot(CreateReference("b")))
        );
        var most = GateFormula.CreateNot(
            GateFormula.CreateAtLeast(
                2,
                GateFormula.CreateNot(CreateReference("a")),
                GateFormula.CreateNot(CreateReference("b")),
                GateFormula.CreateNot(CreateReference("c"))
            )
        );
        Assert.Equal(
            ["a", "b"],
            FaultTreeTestHelpers.FormatCutSets(
                FaultTreeTestHelpers.Solve(FaultTreeTestHelpers.CreateModel(null, ("top", either)))
            )
        );
        Assert.Equal(
            ["a+b", "a+c", "b+c"],
            FaultTreeTestHelpers.FormatCutSets(FaultTreeTestHelpers.Solve(FaultTreeTestHelpers.CreateModel(null, ("top", most))))
        );
    }

    [Fact]
    public void A_negation_behind_a_constant_or_outside_the_top_event_is_accepted()
    {
        var negative = GateFormula.CreateNot(CreateReference("y"));
        Assert.Equal(
            ["x"],
            FaultTreeTestHelpers.FormatCutSets(
                FaultTreeTestHelpers.Solve(
                    FaultTreeTestHelpers.CreateModel(
                        null,
                        (
                            "top",
                            GateFormula.CreateOr(
                                CreateReference("x"),
                                GateFormula.CreateAnd(negative, new ConstantFormula(false))
                            )
                        )
                    )
                )
            )
        );
        Assert.Equal(
            ["x"],
            FaultTreeTestHelpers.FormatCutSets(
                FaultTreeTestHelpers.Solve(
                    FaultTreeTestHelpers.CreateModel(null, ("top", CreateReference("x")), ("other", negative)),
                    "top"
                )
            )
        );
    }

    [Theory]
    [InlineData(4, "gate 'top': at least 4 of 2 arguments cannot be asked for")]
    [InlineData(-1, "gate 'top': at least -1 of 2 arguments cannot be asked for")]
    public void An_invalid_number_of_arguments_is_rejected(int minimum, string message) =>
        Assert.Equal(
            message,
            GetRejectionMessage(("top", GateFormula.CreateAtLeast(minimum, CreateReference("a"), CreateReference("b"))))
        );

    [Theory]
    [InlineData(1.5)]
    [InlineData(-0.1)]
    [InlineData(double.NaN)]
    public void An_invalid_probability_is_rejected(double probability) =>
        Assert.Contains(
            "it lies between 0 and 1",
            Assert
                .Throws<FaultTreeException>(() =>
                    FaultTreeCompiler.Compile(FaultTreeTestHelpers.CreateModel(probability, ("top", CreateReference("a"))))
                )
                .Message,
            StringComparison.Ordinal
        );

    private static GateFormula CreateReference(string name) => GateFormula.CreateReference(name);

    private static string GetRejectionMessage(params (string, GateFormula)[] gates) =>
        Assert.Throws<FaultTreeException>(() => FaultTreeCompiler.Compile(FaultTreeTestHelpers.CreateModel(null, gates))).Message;
}
