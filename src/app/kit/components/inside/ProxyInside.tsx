import { useState } from 'react';
import type { KubeProxyInspection } from '../../../../protocol/index.ts';
import { useTexts } from '../../../i18n/index.ts';
import type { InsideProps } from '../descriptor.ts';
import { useInspection } from '../use-inspection.ts';
import { Holdings } from './Holdings.tsx';
import { useDetails } from './useDetails.ts';

/** Shows the Services that a node's kube-proxy handles, each with its rules. */
export function ProxyInside({ actor }: InsideProps) {
  const { t } = useTexts('inside');
  const inspection = useInspection(actor, 'kube-proxy');
  if (!inspection) return null;
  const { list, tool, ...rest } = inspection;
  const { services } = rest;
  return (
    <>
      {inspection.mode === 'userspace' && <p>{t('proxy.userspace')}</p>}
      <Holdings value={rest} />
      <section className="inside__part">
        <h3 className="facts__title">{t('proxy.services')}</h3>
        {list.length === 0 && <p className="soft">{t('proxy.none')}</p>}
        {list.map((service) => (
          <ServiceRules key={service.service} actor={actor} tool={tool} state={service} />
        ))}
        {services > list.length && <p className="soft">{t('proxy.more', { count: list.length })}</p>}
      </section>
    </>
  );
}

function ServiceRules({
  actor,
  tool,
  state: { service, clusterIP, endpoints },
}: {
  readonly actor: string;
  readonly tool: string;
  readonly state: KubeProxyInspection['list'][number];
}) {
  const { t } = useTexts('inside');
  const [isOpen, setOpen] = useState(false);
  return (
    <details className="inside__fold" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <span className="inside__title">{service}</span>
        <span className="soft">{[clusterIP, t('proxy.endpoints', { count: endpoints })].join(' · ')}</span>
      </summary>
      {/* The rules are fetched only while the section is open. */}
      {isOpen && <Rules actor={actor} tool={tool} service={service} />}
    </details>
  );
}

function Rules({ actor, tool, service }: { readonly actor: string; readonly tool: string; readonly service: string }) {
  const { t } = useTexts('inside');
  const rules = useDetails('kube-proxy', actor, service);
  if (rules === '') return <p className="soft">{t('proxy.headless')}</p>;
  return (
    <ol
      className={tool === 'ipvsadm' ? 'rules rules--columns mono' : 'rules mono'}
      aria-label={t('proxy.rules', { service, tool })}
      tabIndex={0}
    >
      {(rules ?? '').split('\n').map((line, i) => (
        <li key={i}>{line}</li>
      ))}
    </ol>
  );
}
