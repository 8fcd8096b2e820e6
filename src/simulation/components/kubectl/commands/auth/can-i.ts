import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import type { Process } from '../../../../engine/index.ts';
import { bool, text } from '../../arguments/flags.ts';
import { findMapping, type Mapping } from '../../arguments/mapping.ts';
import type { Flags } from '../../arguments/parse.ts';
import type { Command, Invocation } from '../../command.ts';
import { fail, failWith, KubectlError } from '../../errors.ts';
import type { Session } from '../../session.ts';
import { listAccess } from './list-access.ts';

const resourceVerbs = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'patch',
  'delete',
  'deletecollection',
  'use',
  'bind',
  'impersonate',
  '*',
  'approve',
  'sign',
  'escalate',
  'attest',
];
const pathVerbs = ['get', 'put', 'post', 'head', 'options', 'delete', 'patch', '*'];

/** Source: kubectl cmd/auth/cani.go. */
export const canI: Command = {
  name: 'can-i',
  flags: [bool('all-namespaces', 'A'), bool('quiet', 'q'), bool('list'), bool('no-headers'), text('subresource')],
  *run(session, invocation) {
    const { flags } = invocation;
    if (flags.bool('no-headers') && !flags.bool('list')) fail('--no-headers cannot be set without --list specified');
    const spec = yield* question(session, invocation);
    if (spec === 'list') return yield* listAccess(session, flags.bool('no-headers'));
    const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', metadata: {}, spec };
    const reply = yield* session.send({
      verb: 'create',
      group: 'authorization.k8s.io',
      version: 'v1',
      resource: 'selfsubjectaccessreviews',
      body,
    });
    if (isStatusFailure(reply)) failWith(reply);
    const {
      allowed,
      reason = '',
      evaluationError = '',
    } = (reply as KubeObject).status as { allowed: boolean; reason?: string; evaluationError?: string };
    const why = [reason, evaluationError]
      .filter((part) => part !== '')
      .map((part) => ` - ${part}`)
      .join('');
    if (!flags.bool('quiet')) session.line(allowed ? 'yes' : `no${why}`);
    if (!allowed) throw new KubectlError('');
  },
};

function* question(session: Session, { args, flags }: Invocation): Process<object | 'list'> {
  if (flags.bool('list')) {
    if (args.length > 0) fail('list option must be specified with no arguments');
    if (flags.bool('quiet') || flags.bool('all-namespaces') || flags.text('subresource') !== '')
      fail("list option can't be specified with neither quiet, all-namespaces nor subresource options");
    return 'list';
  }
  if (args.length !== 2)
    fail(
      "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
    );
  const [verb, what] = args;
  return what.startsWith('/')
    ? aboutPath(session, verb, what, flags)
    : yield* aboutResource(session, verb, what, flags);
}

function aboutPath(session: Session, verb: string, path: string, flags: Flags): object {
  if (flags.text('subresource') !== '') fail('--subresource can not be used with NonResourceURL');
  warnOfVerb(session, verb, pathVerbs);
  return { nonResourceAttributes: { path, verb } };
}

function* aboutResource(session: Session, verb: string, what: string, flags: Flags): Process<object> {
  const slash = what.indexOf('/');
  const [type, name] = slash < 0 ? [what, ''] : [what.slice(0, slash), what.slice(slash + 1)];
  const mapping = type === '*' ? undefined : yield* findMapping(session, type);
  if (mapping === undefined && type !== '*') warnOfType(session, type);
  if (type !== '' && !flags.bool('all-namespaces')) {
    if (mapping !== undefined && !mapping.namespaced) warnOfScope(session, mapping);
    warnOfVerb(session, verb, resourceVerbs);
  }
  const { group, resource } = mapping ?? { group: '', resource: type };
  const namespace = flags.bool('all-namespaces') ? '' : session.namespace;
  return { resourceAttributes: { namespace, verb, group, resource, subresource: flags.text('subresource'), name } };
}

// The real warning text ends with its own newline.
const warn = (session: Session, words: string): void => session.warn(`${words}\n`);

function warnOfType(session: Session, type: string): void {
  const [resource, ...group] = type.toLowerCase().split('.');
  warn(
    session,
    `the server doesn't have a resource type '${resource}'${group.length === 0 ? '' : ` in group '${group.join('.')}'`}`,
  );
}

function warnOfScope(session: Session, { resource, group }: Mapping): void {
  warn(session, `resource '${resource}' is not namespace scoped${group === '' ? '' : ` in group '${group}'`}`);
}

function warnOfVerb(session: Session, verb: string, known: readonly string[]): void {
  if (!known.includes(verb)) warn(session, `verb '${verb}' is not a known verb`);
}
