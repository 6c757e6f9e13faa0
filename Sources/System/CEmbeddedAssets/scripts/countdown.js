// Counts down the time that is left in an exam. When it is up, the server sends another page.
let shown = null
let end = 0

function update() {
  const timer = document.getElementById('countdown')
  if (!timer) return
  // Each response has the server's remaining time, so the browser's clock need not be right.
  if (timer.dataset.seconds !== shown) {
    shown = timer.dataset.seconds
    end = Date.now() + Number(shown) * 1000
  }
  const seconds = Math.ceil((end - Date.now()) / 1000)
  if (seconds < -1) {
    clearInterval(interval)
    return location.reload()
  }
  if (seconds > 0 && seconds <= 3) document.dispatchEvent(new Event('countdown:ending'))
  const left = Math.max(seconds, 0)
  const pad = (number) => String(number).padStart(2, '0')
  const [hours, minutes] = [Math.floor(left / 3600), Math.floor(left / 60) % 60]
  timer.textContent = `${hours ? `${hours}:${pad(minutes)}` : minutes}:${pad(left % 60)} left`
  timer.parentElement.classList.toggle('warn', left <= 300)
}

const interval = setInterval(update, 500)
document.addEventListener('page:update', update)
update()
