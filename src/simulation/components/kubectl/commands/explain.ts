import { apiVersionOf } from '../../../apimachinery/group.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, text } from '../arguments/flags.ts';
import { type Mapping, mappingOf } from '../arguments/mapping.ts';
import type { Command } from '../command.ts';
import { fail, KubectlError } from '../errors.ts';
import { type OpenApiDocument, schemaOfKind } from '../explain/document.ts';
import { Plaintext } from '../explain/plaintext.ts';
import type { Session } from '../session.ts';

/** Source: kubectl pkg/explain/v2/templates/plaintext.tmpl. */
export const explain: Command = {
  name: 'explain',
  flags: [bool('recursive'), text('api-version'), text('output', undefined, 'plaintext')],
  *run(session, { args, flags }) {
    if (!['plaintext', 'plaintext-openapiv2'].includes(flags.text('output')))
      fail(`unrecognized format: ${flags.text('output')}`);
    if (args.length > 1) fail('We accept only this format: explain RESOURCE');
    if (args.length === 0)
      fail(
        'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
      );
    const [type, ...below] = args[0].replace(/\.$/, '').split('.');
    if (type === '' || below.includes('')) fail('invalid jsonpath syntax, first node must be field node');
    const mapping = yield* explained(session, type);
    const path = behindGroup(mapping, below);
    const version = flags.text('api-version') || apiVersionOf(mapping);
    const document =
      (yield* documentOf(session, version)) ??
      fail(`couldn't find resource for "${version.includes('/') ? '' : '/'}${version}, Resource=${mapping.resource}"`);
    const [group, number] = version.includes('/') ? (version.split('/') as [string, string]) : ['', version];
    const schema = schemaOfKind(document, group, number, mapping.kind);
    session.out(
      `${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${mapping.kind}\nVERSION:    ${number}\n\n`,
    );
    if (schema === undefined)
      fail(`GVK map[group:${group} kind:${mapping.kind} version:${number}] not found in OpenAPI schema`);
    const text = new Plaintext(document, flags.bool('recursive')).output(schema, path);
    if (text === undefined) throw new KubectlError(`error: field "${path.at(-1) ?? ''}" does not exist`);
    session.out(`${text}\n`);
  },
};

/** `deployments.apps.spec` and `deployments.v1.apps.spec` mean `deployments.spec`. */
function behindGroup({ group, version }: Mapping, words: readonly string[]): readonly string[] {
  const places = group === '' ? [] : [group.split('.'), [version, ...group.split('.')]];
  const found = places.find((place) => place.every((word, i) => word === words[i]));
  return words.slice(found?.length ?? 0);
}

function* explained(session: Session, type: string): ReturnType<typeof mappingOf> {
  try {
    return yield* mappingOf(session, type);
  } catch {
    throw new KubectlError(`the server doesn't have a resource type "${type}"`);
  }
}

/** Fetches the OpenAPI document for a group version. */
function* documentOf(session: Session, version: string): Process<OpenApiDocument | undefined> {
  const { code, body } = yield* session.fetch(`/openapi/v3/${version.includes('/') ? 'apis' : 'api'}/${version}`);
  return code === 200 ? (body as OpenApiDocument) : undefined;
}
