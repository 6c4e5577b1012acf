"""Tests of eng/ecosystem. After "dotnet build", run: python3 -m unittest discover eng/tests"""
import tempfile
import unittest

from ecosystem_folder import PROJECT, EcosystemFolder, find_tool, format_scan


class EcosystemTests(unittest.TestCase):
    def setUp(self):
        self.folder = EcosystemFolder(self.enterContext(tempfile.TemporaryDirectory()))

    def test_the_real_tool_scans_the_pinned_commit(self):
        self.folder.add_repository("shop")
        self.folder.add_ratings("acme/shop,SPOF7001,app.yaml:5,web,act,one replica")

        check = self.folder.run(find_tool(), "--screens", "--fixes")

        self.assertEqual(0, check.returncode, check.stderr + check.stdout)
        self.assertIn("| SPOF7001 | 1 | 0 | 2 | 1 | 0 | 0 | 1 | 1.00 |", check.stdout)
        self.assertIn("shop: 2 risks", check.stdout)
        self.assertIn("Of 2 errors and warnings, 1 get an edit (0.50), and 0 a safe one (0.00).", check.stdout)

    def test_a_result_that_breaks_a_law_of_the_first_screen_fails_the_check(self):
        cases = [
            ('s/"name": *"web"/"name": "k8s:web"/g', "'k8s:web' is a call site or an ID"),
            ('s/"ruleId": *"SPOF7001"/"ruleId": "SPOF7009"/g', "no block describes SPOF7009"),
        ]
        self.folder.add_repository("shop")
        for edit, violation in cases:
            with self.subTest(violation):
                self.folder.write_build("new", f"'{find_tool()}' \"$@\" | sed '{edit}'")

                check = self.folder.run("new")

                self.assertIn(violation, check.stdout + check.stderr)
                self.assertEqual(1, check.returncode)

    def test_a_hidden_setting_may_make_a_dependency_unknown_but_not_absent(self):
        cases = [
            ("unknown", 0, "1 of 1 trials follow the law. Trials with a false all-clear: 0."),
            ("none", 1, "0 of 1 trials follow the law. Trials with a false all-clear: 1."),
        ]
        text = '{ "Url": "https://stock" }'
        settings = self.folder.write("system/appsettings.json", text)
        self.folder.add_repository("shop")
        for answer, exit_code, summary in cases:
            with self.subTest(answer):
                self.folder.write_build("new", f"""
                    project='{{ "kind": "test", "entries": [{{ "kind": "route" }}] }}'
                    if [ "$1" = scan ]; then echo "{{ \\"findings\\": [], \\"projects\\": [$project] }}" > "$9"; fi
                    echo program,entry,dependency,answer,way
                    if grep -q stock appsettings.json; then echo web,/,Http:Url,hard,a.cs:1; else echo web,/,-,{answer},; fi""")

                check = self.folder.run("new", "--law", "hiding", "--folders", settings.parent)

                self.assertIn(summary, check.stdout + check.stderr)
                self.assertEqual(exit_code, check.returncode)
                self.assertEqual(text, settings.read_text())

    def test_warnings_and_first_screens_are_compared_with_the_base_build(self):
        old = ["warning SPOF1 same 1", "warning SPOF2 raised 2", "error SPOF2 moved 3", "error SPOF3 lowered 4"]
        new = ["warning SPOF1 same 1", "error SPOF2 raised 2", "error SPOF2 moved 7", "note SPOF3 lowered 4"]
        self.folder.add_repository("shop")
        self.folder.write_build("old", format_scan("before", *old))
        self.folder.write_build("new", format_scan("after", *new, "error SPOF4 lowered 4"))

        report = self.folder.run("new", "--base", "old").stdout

        self.assertIn("--- |\n| SPOF2 | 0 | 0 | 2 |\n| SPOF3 | 0 | 1 | 0 |\n| SPOF4 | 1 | 0 | 0 |\n\n", report)
        self.assertIn("- error SPOF2 a.cs:3 moved [unrated]: It fails.\n+ error SPOF2 a.cs:7 moved", report)
        self.assertIn("- before\n+ after\n", report)

    def test_only_the_restored_copy_is_scanned_with_packages(self):
        self.folder.add_restorable_repository("shop")
        restored = format_scan("restored", "error SPOF1 client 1")
        plain = format_scan("plain")
        self.folder.write_build("new", f'if [ -d "$NUGET_PACKAGES/acme.client" ]; then {restored}; else {plain}; fi')

        check = self.folder.run("new", "--restore")

        self.assertEqual(0, check.returncode, check.stderr + check.stdout)
        self.assertIn("+ error SPOF1 a.cs:1 client", check.stdout)

    def test_precision_counts_only_warnings_with_a_rating_of_their_own(self):
        self.folder.add_repository("shop")
        self.folder.write_build("new", format_scan("", "error SPOF1 a 1", "error SPOF1 b 2", "error SPOF1 c 3", "note SPOF1 d 4"))
        self.folder.add_ratings(
            "acme/shop,SPOF1,a.cs:1,a,act,true",
            "acme/shop,SPOF1,a.cs:2,b,false,wrong",
            "acme/other,SPOF1,a.cs:3,c,act,another repository",
            "acme/shop,SPOF1,a.cs:4,d,act,now a note",
        )

        report = self.folder.run("new").stdout

        self.assertIn("| SPOF1 | 1 | 1 | 3 | 1 | 0 | 1 | 1 | 0.50 |", report)
        self.assertIn("Rules without a finding (1 of 2): SPOF9", report)
        self.assertIn("Unrated warnings (1)\n\n````csv\nacme/shop,SPOF1,a.cs:3,c,?", report)
        self.assertIn("as a warning (1)\n\n````csv\nacme/shop,SPOF1,a.cs:4,d\n", report)

    def test_a_failed_scan_is_a_row_and_does_not_count_as_removed_warnings(self):
        cases = [
            ("echo broken >&2; exit 134", "exit code 134: broken"),
            ("echo no result >&2; exit 1", "exit code 1: no result"),
            ("sleep 60", "timed out"),
            ("echo '{'; exit 0", "unreadable result"),
        ]
        self.folder.add_repository("bad")
        self.folder.add_repository("good")
        scan = format_scan("", "error SPOF1 a 1")
        self.folder.write_build("old", scan)
        for commands, failure in cases:
            with self.subTest(failure):
                self.folder.write_build("new", f"if [ $repository = bad ]; then {commands}; fi; {scan}")

                check = self.folder.run("new", "--base", "old", "--timeout", "3")

                self.assertEqual(1, check.returncode)
                self.assertIn(f"| acme/bad | new | {failure}", check.stdout)
                self.assertIn("1 of 2 pairs of scans could be compared.\n\n- Warnings: 0 added, 0 removed, 0 changed", check.stdout)

    def test_only_a_build_whose_content_changed_scans_again(self):
        self.folder.add_repository("shop", quick=True)
        self.folder.add_repository("large")
        self.folder.write_build("old", format_scan("first"))
        self.folder.write_build("new", format_scan("second"))
        self.folder.run("new", "--base", "old", "--quick")

        self.folder.write_build("new", format_scan("third"))
        self.folder.run("new", "--base", "old", "--quick")

        self.assertEqual(["old shop", "new shop", "new shop"], self.folder.read_scans())

    def test_a_build_that_changes_during_the_check_has_no_result(self):
        self.folder.add_repository("shop")
        self.folder.write_build("new", f"echo >> \"$0\"; {format_scan('')}")

        self.assertIn("changed during the check", self.folder.run("new").stdout)

    def test_an_interrupted_run_resumes_with_the_interrupted_scan(self):
        self.folder.add_repository("first")
        self.folder.add_repository("second")
        interrupt = "if [ $repository = second ] && mkdir once; then kill $PPID; sleep 60; fi"
        self.folder.write_build("new", f"{interrupt}; {format_scan('')}")

        self.assertEqual(130, self.folder.run("new").returncode)
        self.assertEqual(0, self.folder.run("new").returncode)
        self.assertEqual(["new first", "new second", "new second"], self.folder.read_scans())

    def test_a_missing_clone_is_always_retried_and_a_crash_only_on_request(self):
        self.folder.add_repository("shop")
        self.folder.write_build("new", f"if mkdir once; then exit 134; fi; {format_scan('')}")

        self.assertIn("has no clone of acme/shop", self.folder.run("new", "--repos", ".").stdout)
        self.assertIn("exit code 134", self.folder.run("new").stdout)
        self.assertIn("exit code 134", self.folder.run("new").stdout)
        self.assertEqual(0, self.folder.run("new", "--retry").returncode)

    def test_an_invalid_rating_is_reported_with_its_line(self):
        self.folder.add_repository("shop")
        self.folder.add_ratings("acme/shop,SPOF1,a.cs:1,a,?,not reviewed")

        check = self.folder.run("new")

        self.assertEqual(2, check.returncode)
        self.assertIn("ratings.csv:2: the rating '?'", check.stderr)

    def test_the_committed_list_and_ratings_are_valid(self):
        data = PROJECT / "eng" / "checks" / "ecosystem"
        self.folder.write_build("new", "")

        check = self.folder.run("new", "--repos=.", f"--list={data}/repositories.csv", f"--ratings={data}/ratings.csv", "--only=eShop")

        self.assertEqual(1, check.returncode, check.stderr)
        self.assertIn("has no clone of dotnet/eShop", check.stdout)
