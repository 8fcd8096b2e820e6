import { compareStrings } from '../../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import { outputFlags } from '../../arguments/flags.ts';
import type { Command } from '../../command.ts';
import { failWith } from '../../errors.ts';
import { jsonInOrder } from '../../printers/json.ts';
import { printerFor } from '../../printers/printer.ts';
import { alignTabs, tableTabs } from '../../tabwriter.ts';
import { goList } from '../../describe/go-values.ts';

interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** Source: kubectl cmd/auth/whoami.go. */
export const whoAmI: Command = {
  name: 'whoami',
  flags: outputFlags,
  *run(session, { flags }) {
    const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview', metadata: {} };
    const reply = yield* session.send({
      verb: 'create',
      group: 'authentication.k8s.io',
      version: 'v1',
      resource: 'selfsubjectreviews',
      body,
    });
    if (isStatusFailure(reply)) failWith(reply);
    if (flags.text('output') === 'json') return session.out(jsonInOrder(inOrder(reply as KubeObject)));
    const printer = printerFor(session, flags);
    if (printer) return session.out(printer(reply as KubeObject));
    session.line(
      alignTabs(
        rowsOf((reply as KubeObject).status.userInfo as UserInfo)
          .map((row) => row.join('\t'))
          .join('\n'),
        tableTabs,
      ),
    );
  },
};

/** Orders the fields as in Go's struct. */
function inOrder({ kind, apiVersion, metadata, status }: KubeObject): object {
  const { username, uid, groups, extra } = status.userInfo as UserInfo;
  return { kind, apiVersion, metadata, status: { userInfo: { username, uid, groups, extra } } };
}

function rowsOf({ username = '', uid = '', groups = [], extra = {} }: UserInfo): string[][] {
  const extras = Object.keys(extra)
    .sort(compareStrings)
    .map((key) => [`Extra: ${key}`, goList(extra[key])]);
  return [
    ['ATTRIBUTE', 'VALUE'],
    ...(username ? [['Username', username]] : []),
    ...(uid ? [['UID', uid]] : []),
    ...(groups.length > 0 ? [['Groups', goList(groups)]] : []),
    ...extras,
  ];
}
