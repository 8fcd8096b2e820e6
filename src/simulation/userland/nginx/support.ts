import { Support } from '../../contracts/support.ts';

export const nginxDirectives = new Support({
  title: 'nginx directives',
  implemented: `access_log add_header alias allow auth_basic autoindex break daemon default_type deny error_page events
    http if include index internal listen location log_format map pid proxy_pass proxy_set_header return rewrite root
    server server_name server_tokens set ssl_certificate ssl_certificate_key try_files upstream`,
  inert: `accept_mutex* aio* client_body_buffer_size client_body_temp_path client_header_buffer_size error_log
    fastcgi_temp_path keepalive* large_client_header_buffers map_hash* multi_accept open_file_cache* pcre_jit
    proxy_buffer* proxy_busy_buffers_size proxy_http_version proxy_temp_path resolver* scgi_temp_path sendfile*
    server_names_hash* ssl_ciphers ssl_prefer_server_ciphers ssl_protocols ssl_session* tcp_* types* use user
    uwsgi_temp_path variables_hash* worker_* zone`,
  noted: {
    auth_basic_user_file: 'nginx refuses every password',
    'fastcgi_pass grpc_pass uwsgi_pass': 'nginx answers its requests with 502',
    stub_status: "nginx's counters never change",
    '*': 'any other has no effect',
  },
});
