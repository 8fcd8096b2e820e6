// Vitest loads this file, and `vitestStage` reads what it prints.
import { relative } from 'node:path';
import type { Reporter, TestCase, TestModule, TestSpecification, TestSuite, Vitest } from 'vitest/node';
import type { FileResult } from './result.ts';
import { REPORT_PREFIX, rerunCommand } from './vitest-stage.ts';

/** The names of a test's suites and its own, joined as `-t` expects them. */
const nameOf = ({ parent, name }: TestCase | TestSuite): string =>
  parent.type === 'module' ? name : `${nameOf(parent)} ${name}`;

const fromHere = (path: string): string => relative('.', path).replaceAll('\\', '/');

/** Prints each file's result as a line of JSON, as soon as the file has finished. */
export default class FileReporter implements Reporter {
  private config: string | undefined;
  private files = 0;

  onInit({ vite }: Vitest): void {
    this.config = vite.config.configFile && fromHere(vite.config.configFile);
  }

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.files = specifications.length;
  }

  onTestModuleEnd(module: TestModule): void {
    const file = fromHere(module.moduleId);
    const tests = [...module.children.allTests()];
    const having = (...states: string[]): TestCase[] => tests.filter((test) => states.includes(test.result().state));
    const label = (test: TestCase): string => `${file} > ${nameOf(test)}`;
    const failed = having('failed').map((test) => ({
      name: label(test),
      rerun: rerunCommand(this.config, file, nameOf(test)),
    }));
    // A file that failed outside its tests, such as in a hook, counts as one failure.
    if (module.state() === 'failed' && failed.length === 0)
      failed.push({ name: file, rerun: rerunCommand(this.config, file) });
    const result: FileResult = {
      file,
      of: this.files,
      cpuMs: (module.meta() as { cpuMs?: number }).cpuMs,
      passed: having('passed').map(label),
      failed,
      skipped: having('skipped', 'pending').map(label),
    };
    process.stdout.write(`\n${REPORT_PREFIX}${JSON.stringify(result)}\n`);
  }
}
