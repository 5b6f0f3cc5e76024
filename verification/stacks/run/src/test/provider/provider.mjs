// An OpenID provider that accepts any login, rotates refresh tokens and sends back-channel logouts.
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, firstInstance] = process.argv.slice(2).map(Number);
const instances = [0, 1, 2].map((id) => `http://127.0.0.1:${firstInstance + id}`);
let logoutInstance = 0;
let refreshes = 0;

const provider = new Provider(`http://127.0.0.1:${port}`, {
	clients: [{
		client_id: 'shop',
		client_secret: 'the-client-secret',
		grant_types: ['authorization_code', 'refresh_token'],
		redirect_uris: instances.map((instance) => `${instance}/login/oauth2/code/idp`),
		backchannel_logout_uri: `${instances[0]}/logout/connect/back-channel/idp`,
		backchannel_logout_session_required: true,
	}],
	features: { backchannelLogout: { enabled: true } },
	issueRefreshToken: () => true,
	rotateRefreshToken: true,
	// Spring Security takes a token as expired 60 s early
	ttl: { AccessToken: (ctx, token) => (token.accountId.startsWith('stale') && !token.gty.includes('refresh') ? 30 : 3600) },
	// Stands for the load balancer
	fetch: (url, { dispatcher, signal, ...options }) => fetch(String(url).replace(instances[0], instances[logoutInstance]), options),
});
provider.on('grant.success', (ctx) => { refreshes += ctx.oidc.params.grant_type === 'refresh_token' ? 1 : 0; });
provider.on('backchannel.error', (ctx, error) => console.log('A back-channel logout failed', error));

const serveProtocol = provider.callback();
createServer((request, response) => {
	if (request.url === '/test/refreshes') {
		response.end(String(refreshes));
	} else if (request.url.startsWith('/test/log-out-at/')) {
		logoutInstance = Number(request.url.at(-1));
		response.end();
	} else {
		serveProtocol(request, response);
	}
}).listen(port, '127.0.0.1');
process.stdin.on('end', () => process.exit()).resume();
