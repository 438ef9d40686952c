// oidc-provider with pages that load nothing from elsewhere. Arguments: its port, and the URL of Justonce.
import http from 'node:http';
import Provider from 'oidc-provider';

const [port, justonce] = process.argv.slice(2);
const groups = {sam: ['helpdesk'], fiona: ['accounting']};
// These make the ID tokens too long for a logout URL. Fiona's looks like one of Okta, which requires it there.
const longClaims = {sam: {padding: 'x'.repeat(3000)}, fiona: {padding: 'x'.repeat(3000), ver: 1}};
const provider = new Provider(`http://localhost:${port}`, {
  clients: [
    {client_id: 'justonce', client_secret: 'of-the-tests', redirect_uris: [`${justonce}sso/callback`], post_logout_redirect_uris: [`${justonce}admin/login.xhtml`]},
    {client_id: 'shop', client_secret: 'of-the-tests', grant_types: ['client_credentials'], redirect_uris: [], response_types: [], token_endpoint_auth_method: 'client_secret_post'}],
  pkce: {required: () => true},
  claims: {openid: ['sub', 'padding', 'ver'], profile: ['preferred_username', 'groups']},
  findAccount: (context, id) => ({accountId: id, claims: () => ({sub: id, preferred_username: id.slice(3), groups: groups[id.slice(3)], ...longClaims[id.slice(3)]})}),
  extraTokenClaims: context => JSON.parse(context.oidc.body.claims_of_test ?? '{}'),
  renderError: (context, error) => context.body = JSON.stringify(error),
  features: {
    devInteractions: {enabled: false},
    clientCredentials: {enabled: true},
    resourceIndicators: {getResourceServerInfo: (context, resource) => ({scope: '', audience: resource.slice(4), accessTokenFormat: 'jwt'})},
    rpInitiatedLogout: {logoutSource: (context, form) => context.body = `<html>${form}<button form="op.logoutForm" name="logout" value="yes">Sign out</button>`}}});
const protocol = provider.callback();

http.createServer(async (request, response) => {
  if (!request.url.startsWith('/interaction/')) {
    return protocol(request, response);
  }
  const user = new URL(request.url, provider.issuer).searchParams.get('user');
  if (!user) {
    return response.setHeader('Content-Type', 'text/html').end('<form><label>User <input name="user"></label><button>Sign in</button></form>');
  }
  const grant = new provider.Grant({accountId: `id-${user}`, clientId: 'justonce'});
  grant.addOIDCScope('openid profile');
  await provider.interactionFinished(request, response, {login: {accountId: `id-${user}`}, consent: {grantId: await grant.save()}});
}).listen(port, '127.0.0.1');
