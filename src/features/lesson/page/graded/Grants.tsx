import { useTexts } from '../../../../app/i18n/index.ts';
import type { Grant } from '../../logic/graded/grants.ts';

/** Who may do what, according to the roles and bindings that the student wrote. */
export function Grants({ grants }: { readonly grants: readonly Grant[] }) {
  const { t } = useTexts('graded');
  return (
    <div className="graded-details graded-grants" tabIndex={0}>
      <h3 className="guide__heading">{t('grants.title')}</h3>
      {grants.map(({ subjects, namespace = '', role, rules }, index) => (
        <table key={index} className="guide__table">
          <caption>
            {t(namespace ? 'grants.inNamespace' : 'grants.inCluster', { subjects, namespace, role })}{' '}
            {rules.length === 0 && t('grants.none')}
          </caption>
          <tbody>
            {rules.map(({ resources, verbs }, row) => (
              <tr key={row}>
                <th scope="row">{resources}</th>
                <td>{verbs}</td>
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </div>
  );
}
