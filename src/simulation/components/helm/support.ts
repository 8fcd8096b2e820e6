import { Support } from '../../contracts/support.ts';

/** Source: `helm --help` of Helm 4.2. */
export const helmSupport = new Support({
  title: 'Helm commands',
  label: (name) => `helm ${name}`,
  implemented: `create dependency get history install lint list package pull repo rollback search show status template test
    uninstall upgrade version`,
  unsupported: {
    'completion env index plugin push registry verify': 'use the real Helm with `kubeglass serve`',
  },
});

/** Each command lists which of these it has. Source: the `--help` of each command of Helm 4.2. */
export const helmFlags = new Support({
  title: 'Helm flags',
  label: (name) => `helm ${name}`,
  implemented: `--all --all-namespaces --api-versions --app-version --atomic --cascade --cleanup-on-fail
    --create-namespace --date --debug --dependency-update --deployed --description --destination --dry-run
    --fail-on-no-result --failed --filter --force --force-conflicts --force-replace --force-update
    --generate-name --help --hide-notes --hide-secret --history-max --ignore-not-found --include-crds
    --install --is-upgrade --keep-history --kube-as-group --kube-as-user --kube-context --kube-token
    --kube-version --kubeconfig --labels --logs --max --max-col-width --name-template --namespace
    --no-headers --no-hooks --offset --output --output-dir --pending --quiet --regexp --release-name
    --render-subchart-notes --replace --repo --repository-config --reset-then-reuse-values --reset-values
    --reuse-values --reverse --revision --rollback-on-failure --selector --server-side --set --set-file
    --set-json --set-literal --set-string --short --show-only --skip-crds --skip-schema-validation
    --skip-tests --strict --superseded --take-ownership --time-format --timeout --uninstalled
    --uninstalling --untar --untardir --validate --values --version --wait --wait-for-jobs`,
  inert: `--allow-deprecated-repos --burst-limit --ca-file --cert-file --color --colour --content-cache --devel
    --insecure-skip-tls-verify --key --key-file --keyring --kube-insecure-skip-tls-verify --list-repo-url
    --pass-credentials --passphrase-file --password --password-stdin --plain-http --qps --registry-config
    --repository-cache --skip-refresh --username --versions`,
  noted: { '--disable-openapi-validation --endpoint --kube-ca-file --kube-tls-server-name': 'it has no effect' },
  unsupported: {
    [`--enable-dns --jsonpath --kube-apiserver --post-renderer --post-renderer-args --prov --sign --starter
    --template --verify --with-subcharts`]: 'run the command without it',
  },
});
