// The pages between a learning platform and ShardLab.
document.querySelector('form[data-submit]')?.submit()

// Ends a dynamic registration. The message has no content, so any platform may read it.
document.getElementById('close')?.addEventListener('click', () => {
  const platform = window.opener ?? window.parent
  platform.postMessage({ subject: 'org.imsglobal.lti.close' }, '*')
})

// Platforms accept each login only once, so a second click would end in their error page.
const link = document.getElementById('new-window')
link?.addEventListener('click', () => setTimeout(() => {
  document.getElementById('before').hidden = true
  document.getElementById('after').hidden = false
}))
