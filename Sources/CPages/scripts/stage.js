import { morph } from './morph.js'

document.addEventListener('page:update', ({ detail }) => {
  morph(document.getElementById('sandbox'), detail.document.getElementById('sandbox'))
})
