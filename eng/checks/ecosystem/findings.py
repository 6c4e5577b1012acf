"""Reads and compares the findings of scans."""
import collections
import dataclasses
import operator

# Two different findings are one changed finding if they agree in one of these sets of fields. Earlier sets take precedence.
IDENTITIES = [("rule", "location", "component"), ("rule", "location"), ("rule", "component")]


@dataclasses.dataclass(frozen=True, order=True)
class Finding:
    """An error, warning or note. The location is PATH:LINE, or empty if the finding has no evidence."""

    repository: str
    rule: str
    location: str
    component: str
    level: str
    message: str
    fix: str

    @property
    def is_warning(self):
        return self.level in ("warning", "error")

    @property
    def rating_key(self):
        return self.repository, self.rule, self.location, self.component


@dataclasses.dataclass(frozen=True)
class Change:
    """A difference between two scans. `before` is None for an added finding, and `after` for a removed one."""

    before: Finding | None
    after: Finding | None

    @property
    def rule(self):
        return (self.before or self.after).rule

    @property
    def kind(self):
        if self.before and self.after:
            return "changed"
        return "added" if self.after else "removed"


def read_findings(repository, document):
    """Returns the findings of the code and of the analyzed deployments in a JSON result (schema/spof-result.schema.json).

    A scan merges some code findings into system findings. They are returned too, because the analyzers report them.
    """

    def create_finding(item, evidence, component):
        location = _get_location(evidence, is_instance_failure=item.get("class") == "instance")
        return Finding(repository, item["ruleId"], location, component, item["level"], item["message"], item.get("fix", ""))

    shown = [create_finding(item, item["chain"], item["nodeName"]) for item in document["findings"] if item["targetRole"] != "development"]
    shown_places = {(finding.rule, finding.location) for finding in shown}
    in_code = {create_finding(item, item["evidence"], item["nodeId"]) for item in document["codeFindings"]}
    return sorted(shown + [finding for finding in in_code if (finding.rule, finding.location) not in shown_places])


def compare_findings(before, after):
    """Returns the changes between two lists of findings of one repository."""
    before, after = collections.Counter(before), collections.Counter(after)
    removed = list((before - after).elements())
    added = list((after - before).elements())
    changes = []
    for fields in IDENTITIES:
        get_identity = operator.attrgetter(*fields)
        for old in list(removed):
            new = next((finding for finding in added if get_identity(finding) == get_identity(old)), None)
            if new:
                removed.remove(old)
                added.remove(new)
                changes.append(Change(old, new))
    return changes + [Change(old, None) for old in removed] + [Change(None, new) for new in added]


def _get_location(evidence, is_instance_failure):
    """Returns the declaration for the failure of an instance, and the first evidence for any other finding."""
    if not evidence:
        return ""
    declarations = [step for step in evidence if is_instance_failure and step["layer"] == "manifest"]
    position = (declarations[-1] if declarations else evidence[0])["at"]
    return f"{position['path']}:{position['line']}"
