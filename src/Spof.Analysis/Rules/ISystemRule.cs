using Spof.Analysis.Findings;

namespace Spof.Analysis.Rules;

/// <summary>A rule that checks one deployment target. Register it in <see cref="SystemRuleCatalog"/>.</summary>
internal interface ISystemRule
{
    /// <summary>Returns the violations in the target that the rule was created for, in any order.</summary>
    IEnumerable<SystemViolation> FindAll();
}
