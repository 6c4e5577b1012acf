using Spectre.Console;
using Spectre.Console.Rendering;
using Spof.Model;
using Spof.Tool.Settings;
using static System.ConsoleKey;

namespace Spof.Tool.Tests.Settings;

/// <summary>Tests how the keys that a user presses answer a question of <c>spof init</c>.</summary>
public sealed class QuestionPromptTests
{
    [Theory]
    [InlineData("two")]
    [InlineData("[one]", UpArrow)]
    [InlineData("[one]", DownArrow, DownArrow)]
    public async Task A_list_starts_at_the_default_and_wraps_around(string answer, params ConsoleKey[] keys)
    {
        var question = new Question(
            "id",
            "How many run [db]?",
            "[db] is external",
            [new("[one]", []), new("two", []) { IsDefault = true }, new("three", [])]
        );

        Assert.Equal(answer, await AnswerAsync(question, keys));
    }

    [Theory]
    [InlineData("keep")]
    [InlineData("keep", Spacebar, Spacebar)]
    [InlineData("remove web", Spacebar)]
    [InlineData("remove web, add api", Spacebar, DownArrow, Spacebar)]
    public async Task Only_changed_check_boxes_are_answers(string answer, params ConsoleKey[] keys)
    {
        var question = new Question(
            "id",
            "Which are public?",
            "web has a route",
            [
                new("keep", []) { IsDefault = true },
                new("remove web", []) { CheckBox = ("[web]", true) },
                new("add api", []) { CheckBox = ("api", false) },
            ]
        )
        {
            AllowsSeveral = true,
        };

        Assert.Equal(answer, await AnswerAsync(question, keys));
    }

    private static async Task<string> AnswerAsync(Question question, ConsoleKey[] keys)
    {
        var screen = AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(TextWriter.Null) });
        (screen.Profile.Capabilities.Ansi, screen.Profile.Capabilities.Interactive) = (true, true);
        (screen.Profile.Width, screen.Profile.Height) = (80, 25);
        var prompt = new QuestionPrompt(new ScriptedConsole(screen, new([.. keys, Enter])));
        var choices = await prompt.AskAsync(question, TestContext.Current.CancellationToken);
        return string.Join(", ", choices.Select(choice => choice.Text));
    }

    private sealed class ScriptedConsole(IAnsiConsole screen, Queue<ConsoleKey> keys) : IAnsiConsole, IAnsiConsoleInput
    {
        public Profile Profile => screen.Profile;

        public IAnsiConsoleCursor Cursor => screen.Cursor;

        public IAnsiConsoleInput Input => this;

        public IExclusivityMode ExclusivityMode => screen.ExclusivityMode;

        public RenderPipeline Pipeline => screen.Pipeline;

        public void Clear(bool home) => screen.Clear(home);

        public void Write(IRenderable renderable) => screen.Write(renderable);

        public void WriteAnsi(Action<AnsiWriter> action) => screen.WriteAnsi(action);

        public bool IsKeyAvailable() => keys.Count > 0;

        public ConsoleKeyInfo? ReadKey(bool intercept) => new('\0', keys.Dequeue(), shift: false, alt: false, control: false);

        public Task<ConsoleKeyInfo?> ReadKeyAsync(bool intercept, CancellationToken cancellationToken) =>
            Task.FromResult(ReadKey(intercept));
    }
}
