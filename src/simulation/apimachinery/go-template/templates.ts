import { LimitError } from '../limit-error.ts';
import { Budget } from './budget.ts';
import { builtins } from './builtins.ts';
import type { Source } from './error.ts';
import { type Environment, Execution, type TemplateOptions } from './execution.ts';
import { parse, type Template } from './parser.ts';
import { type Functions, refuse, type Value } from './values.ts';

/**
 * A set of Go templates that can call each other, with one budget for all of their work. Methods throw TemplateError.
 * Source: pkg.go.dev/text/template. Differs: Go templates have one integer type, and lists and maps have no element type.
 */
export class Templates {
  private environment: Environment & { readonly templates: Map<string, Template> };

  constructor(functions: Functions, options: TemplateOptions, budget = new Budget()) {
    this.environment = {
      ...options,
      functions: new Map(Object.entries({ ...builtins, ...functions })),
      templates: new Map(),
      budget,
    };
  }

  /** Parses a source. Its templates replace earlier ones with the same names, unless they're blank. Can throw LimitError. */
  add(source: Source): Template {
    const { functions, templates } = this.environment;
    const parsed = parse(source, (name) => functions.has(name), this.environment);
    for (const template of parsed) {
      const isBlank = template.body.every((node) => node.kind === 'text' && node.text.trim() === '');
      if (!isBlank || !templates.has(template.name)) templates.set(template.name, template);
    }
    return parsed.at(-1)!;
  }

  execute(name: string, data: Value): string {
    const template =
      this.environment.templates.get(name) ??
      refuse(`template: no template "${name}" associated with template "gotpl"`);
    return new Execution(this.environment, template, data).run();
  }

  /** Executes a source that can use this set's templates. Those that it defines are forgotten afterward. */
  executeOnce(source: Source, data: Value): string {
    const outer = this.environment;
    const defines = /\{\{-?\s*(define|block)\b/.test(source.text);
    outer.budget.spend(defines ? outer.templates.size : 0);
    if (defines) this.environment = { ...outer, templates: new Map(outer.templates) };
    try {
      return new Execution(this.environment, this.add(source), data).run();
    } catch (error) {
      // This source has no file, so its caller reports a limit.
      throw error instanceof Error && error.cause instanceof LimitError ? error.cause : error;
    } finally {
      this.environment = outer;
    }
  }
}
