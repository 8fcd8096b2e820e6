import type { MarkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { refusingStage } from './activity.ts';

const TOO_MANY_REQUESTS = 429;

/** The HTTP status of the refusals whose record has none. A failed TLS handshake has no status at all. */
const CODES: Readonly<Record<string, number>> = { authentication: 401, authorization: 403, webhook: 500 };

/** Names the stage that refused a request. */
export function Refusal({ mark }: { readonly mark: MarkRecord }) {
  const { t } = useTexts('mechanism');
  const stage = refusingStage(mark);
  const { code = CODES[stage], message = '' } = mark.params;
  return (
    <span className="tag tone--bad api-server__refusal" title={String(message)}>
      ✕ {t(`refused.${code === TOO_MANY_REQUESTS ? 'tooMany' : stage}`)}
      {code && ` (${code})`}
    </span>
  );
}
