/* Forms that change something: their confirmation, and their entries when the session has ended. */
(() => {
  const ticked = () => document.querySelectorAll('.tick input:checked').length;
  const typed = id => id === 'ticked' ? ticked() : document.getElementById(id)?.value.trim() || '…';

  const firstBox = document.querySelector('.tick input');
  const checkTicks = () => firstBox?.setCustomValidity(ticked() ? '' : 'Select at least one.');
  document.addEventListener('click', checkTicks);
  checkTicks();

  /* Enter would press the first button, which is no choice where none is the main one */
  document.addEventListener('keydown', key => {
    if (key.key === 'Enter' && key.target.matches('.action input') && key.target.form.querySelector('.candidates')
        && !key.target.form.querySelector('button.primary')) {
      key.preventDefault();
    }
  });

  /* a form that is not the main one opens below the title, from a button beside it */
  const panels = new Map();
  const show = chosen => panels.forEach((button, form) =>
    button.setAttribute('aria-expanded', form.classList.toggle('shown', form === chosen)));

  for (const form of document.querySelectorAll('.action:is(.panel, .direct)')) {
    if (form.matches('.direct')) {
      document.querySelector('.toolbar').append(form);
      continue;
    }
    const button = Object.assign(document.createElement('button'), {type: 'button', textContent: form.querySelector('h2').textContent});
    const cancel = Object.assign(document.createElement('button'), {type: 'button', textContent: 'Close'});
    button.setAttribute('aria-controls', form.id);
    button.addEventListener('click', () => {
      show(form.matches('.shown') ? null : form);
      const first = form.querySelector('input:not([type="hidden"]), select, button');
      first.focus();
      first.select?.();
    });
    cancel.addEventListener('click', () => {
      show(null);
      button.focus();
    });
    form.append(cancel);
    panels.set(form, button);
    document.querySelector('.toolbar').append(button);
    document.querySelector('.panels').append(form);
  }
  show(document.querySelector('.action.panel.shown'));

  /* What a question says of the amount in its form, which it checks first. The server may still ask for approval,
     but never skips one that was promised. */
  const stakeOf = form => {
    const stake = form.querySelector('.stake')?.dataset;
    if (!stake) {
      return {};
    }
    const field = document.getElementById(stake.amount);
    const currency = (form.querySelector('[id$=":currency"]')?.value.trim() ?? stake.currency).toUpperCase();
    if (currency !== stake.currency) {
      field.setCustomValidity('');
      form.elements.requestsApproval.value = false;
      return {amount: `${typed(stake.amount)} ${currency}`, next: `The order is in ${stake.currency}.`};
    }
    const digits = stake.example.split('.')[1]?.length ?? 0;
    const [, whole, decimals = ''] = field.value.trim().match(/^(\d{1,18})(?:[.,](\d+))?$/) ?? [];
    const amount = Number(`${whole}.${decimals}`);
    const format = number => number.toLocaleString('en', {style: 'currency', currency, minimumFractionDigits: digits, maximumFractionDigits: digits});
    field.setCustomValidity(!whole || decimals.length > digits ? `Enter an amount such as ${stake.example}, without a thousands separator.`
      : amount > Number(stake.most) ? `At most ${format(Number(stake.most))} can be refunded.` : '');
    const needsApproval = Boolean(stake.allowance) && amount > Number(stake.allowance);
    form.elements.requestsApproval.value = needsApproval;
    return {
      needsApproval,
      amount: format(amount),
      next: needsApproval ? 'This amount needs a second person, so this only requests their approval.' : 'This cannot be undone.'
    };
  };
  document.addEventListener('input', change => change.target.closest('.stake') && stakeOf(change.target.form));

  /* nothing is confirmed that lacks its reason; a question names what stands in the fields now: {form:field}, {ticked}, {amount}, {next} */
  const ask = PrimeFaces.confirm;
  PrimeFaces.confirm = question => {
    const button = typeof question.source === 'string' ? document.getElementById(question.source) : question.source;
    const stake = stakeOf(button.form);
    if (button.form.reportValidity()) {
      ask.call(PrimeFaces, {
        ...question,
        ...(stake.needsApproval && {header: 'Request approval?', yesButtonLabel: 'Request approval'}),
        message: question.message?.replace(/\{([\w:]+)\}/g, (all, id) => stake[id] ?? typed(id))
      });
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
      show(field.form);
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
