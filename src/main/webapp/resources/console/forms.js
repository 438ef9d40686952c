/* Forms that change something: their confirmation, and their entries when the session has ended. */
(() => {
  const ticked = () => document.querySelectorAll('.tick input:checked').length;
  const typed = id => id === 'ticked' ? ticked() : document.getElementById(id)?.value.trim() || '…';

  const firstBox = document.querySelector('.tick input');
  const checkTicks = () => firstBox?.setCustomValidity(ticked() ? '' : 'Tick at least one.');
  document.addEventListener('click', checkTicks);
  checkTicks();

  /* Enter would press the first button, which is no choice where none is the main one */
  document.addEventListener('keydown', key => {
    if (key.key === 'Enter' && key.target.matches('.action input') && key.target.form.querySelector('.candidates')
        && !key.target.form.querySelector('button.primary')) {
      key.preventDefault();
    }
  });

  /* nothing is confirmed that lacks its reason; a question names what stands in the fields now, {form:field}, and {ticked} */
  const ask = PrimeFaces.confirm;
  PrimeFaces.confirm = question => {
    const button = typeof question.source === 'string' ? document.getElementById(question.source) : question.source;
    if (button.form.reportValidity()) {
      ask.call(PrimeFaces, {...question, message: question.message?.replace(/\{([\w:]+)\}/g, (all, id) => typed(id))});
    }
  };

  /* Entries stay in this tab, and only until the next page but the login. A hidden field is never kept:
     it says what the page has shown, which may have changed. */
  const ENTRIES = 'justonce-entries';
  const fields = () => [...document.querySelectorAll('.action :is(input, select)')]
    .filter(field => field.id && !['hidden', 'file', 'password'].includes(field.type));
  const valueOf = field => field.type === 'checkbox' ? field.checked : field.value;
  const kept = JSON.parse(sessionStorage.getItem(ENTRIES));

  if (document.querySelector('[id="form:key"], .sign-on')) {
    if (kept && document.getElementById('ended')) {
      sessionStorage.setItem(ENTRIES, JSON.stringify({...kept, refused: true}));
    } else if (!kept?.refused) {
      sessionStorage.removeItem(ENTRIES);
    }
    return;
  }

  sessionStorage.removeItem(ENTRIES);
  const shown = new Map(fields().map(field => [field, valueOf(field)]));

  if (kept?.refused && kept.page === location.pathname + location.search) {
    const back = fields().filter(field => field.id in kept.values);
    for (const field of back) {
      field[field.type === 'checkbox' ? 'checked' : 'value'] = kept.values[field.id];
      field.closest('details')?.setAttribute('open', '');
    }
    if (back.length) {
      document.querySelector('.messages').append(Object.assign(document.createElement('p'),
        {className: 'banner open', textContent: 'Your entries are back. Nothing was changed yet: check them, then send the form again.'}));
    }
  }

  addEventListener('pagehide', () => {
    const forms = new Set(fields().filter(field => valueOf(field) !== shown.get(field)).map(field => field.form));
    const touched = fields().filter(field => forms.has(field.form));
    if (touched.length) {
      const page = new URL(touched[0].form.getAttribute('action'), location.href);
      sessionStorage.setItem(ENTRIES, JSON.stringify(
        {page: page.pathname + page.search, values: Object.fromEntries(touched.map(field => [field.id, valueOf(field)]))}));
    }
  });
})();
