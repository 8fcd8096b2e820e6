import { Support } from '../../contracts/support.ts';

/** Source: `helm --help` of Helm 4.2. */
export const helmSupport = new Support({
  title: 'Helm commands and flags',
  label: (name) => `helm ${name}`,
  implemented: `create dependency get history install lint list package pull repo rollback search show status template test
    uninstall upgrade version`,
  unsupported: {
    'completion env index plugin push registry verify': 'use the real Helm with `kubeglass serve`',
    [`--enable-dns --filter --jsonpath --key --keyring --kube-apiserver --post-renderer --post-renderer-args --prov --quiet
      --release-name --sign --starter --template --verify --with-subcharts`]: 'run the command without it',
  },
});
